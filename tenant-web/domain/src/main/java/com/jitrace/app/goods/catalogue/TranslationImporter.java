package com.jitrace.app.goods.catalogue;

import com.jitrace.app.goods.translation.BrandTextTranslationRepository;
import com.jitrace.app.goods.translation.TranslatedBrandText;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.table.VoidedRowMark;
import com.jitrace.app.text.BrandTranslations;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.Writer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Imports a translator's file. A row has a product's words if it has a GTIN, and else any other text of the brand with its translation. */
@ApplicationScoped
public class TranslationImporter implements Importer {
    public static final String KIND = "translations";

    static final int ROWS_MAX = 5_000;

    private static final List<ImportField> FIELDS = List.of(
            ImportField.of("language", ColumnHeaderDictionary.LANGUAGE).required(),
            ImportField.of("gtin", ColumnHeaderDictionary.GTIN),
            ImportField.of("name", ColumnHeaderDictionary.NAME, ColumnHeaderDictionary.PRODUCT_NAME),
            ImportField.of("description", ColumnHeaderDictionary.DESCRIPTION),
            ImportField.of("signs", ColumnHeaderDictionary.SIGNS),
            ImportField.of("original", ColumnHeaderDictionary.ORIGINAL),
            ImportField.of("translation", ColumnHeaderDictionary.TRANSLATION));

    /** What the rows make of the stored data. */
    private record Draft(
            Map<Gtin, ProductData> sheets, List<TranslatedBrandText> phrases, Map<List<String>, Integer> lines) {}

    private final UnitOfWork unitOfWork;
    private final ProductVersionWriter productVersionWriter;
    private final OrganisationDirectory organisationDirectory;
    private final ProductRepository productRepository;
    private final BrandTextTranslationRepository brandTextTranslationRepository;

    @Inject
    TranslationImporter(
            UnitOfWork unitOfWork,
            ProductVersionWriter productVersionWriter,
            OrganisationDirectory organisationDirectory,
            ProductRepository productRepository,
            BrandTextTranslationRepository brandTextTranslationRepository) {
        this.unitOfWork = unitOfWork;
        this.productVersionWriter = productVersionWriter;
        this.organisationDirectory = organisationDirectory;
        this.productRepository = productRepository;
        this.brandTextTranslationRepository = brandTextTranslationRepository;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> roles() {
        return Set.of(Role.BRAND_ADMIN);
    }

    @Override
    public ImportTable read(byte[] bytes, ImportOptions options) throws UnreadableTableException {
        return ImportTableLimits.of(ROWS_MAX, FIELDS).read(bytes, options.charset());
    }

    @Override
    public List<ImportField> fields(ImportTable table, ImportOptions options) {
        return FIELDS;
    }

    @Override
    public Set<VoidedRowMark> marks(MappedTable file, ImportOptions options) {
        return VoidedRowMark.OF_DESCRIPTIONS;
    }

    @Override
    public Writer check(ImportFileCheck check) {
        unitOfWork.readOnly(() -> draft(check));
        PartyId party = organisationDirectory.brandParty(unitOfWork.user().organisation());
        // drafted again in the transaction, so that a product that was changed meanwhile keeps that change
        return run -> unitOfWork.inTransaction(() ->
                run.whole(() -> store(ImportFileCheck.of(check.file(), check.options()), party)));
    }

    private SaveResult store(ImportFileCheck check, PartyId party) {
        Draft draft = draft(check);
        if (!check.isGood()) {
            return new SaveResult.NotStored(check.faults());
        }
        brandTextTranslationRepository.store(draft.phrases());
        List<ProductVersionWriter.Change> changes = new ArrayList<>();
        draft.sheets()
                .forEach((gtin, sheet) -> productVersionWriter.next(gtin, sheet).ifPresent(changes::add));
        return new SaveResult.Stored(
                List.of(),
                check.count(ImportRowChange.RowEffect.ADD),
                check.count(ImportRowChange.RowEffect.CHANGE),
                changes.isEmpty() ? List.of() : List.of(productVersionWriter.send(unitOfWork.user(), party, changes)));
    }

    private Draft draft(ImportFileCheck check) {
        Draft draft = new Draft(new LinkedHashMap<>(), new ArrayList<>(), new HashMap<>());
        List<FieldRow> rows = check.wholeRows();
        BrandTranslations stored = brandTextTranslationRepository.read(
                rows.stream().map(row -> row.text("original")).toList());
        for (FieldRow row : rows) {
            Optional<Language> language = Language.ofTagOrName(row.text("language"));
            boolean ofProduct =
                    !(row.text("gtin") + row.text("name") + row.text("description") + row.text("signs")).isEmpty();
            String subject =
                    Gtin.read(row.text("gtin")).map(Gtin::value).orElse(row.text("gtin")) + row.text("original");
            Optional<Integer> earlier =
                    language.map(known -> draft.lines().putIfAbsent(List.of(subject, known.tag()), row.line()));
            if (language.isEmpty()) {
                check.fault(row.fault("language", "translation.language-bad"));
            } else if (earlier.isPresent()) {
                check.fault(row.fault("language", "list.twice", earlier.get()));
            } else if (ofProduct && !(row.text("original") + row.text("translation")).isEmpty()) {
                check.fault(row.fault("original", "translation.both-kinds"));
            } else if (ofProduct) {
                addProduct(check, row, language.get(), draft);
            } else {
                addPhrase(check, row, language.get(), stored, draft);
            }
        }
        if (draft.sheets().size() > CatalogueFile.ROWS_MAX) {
            check.fault(FieldFault.of("", "translation.many-products", CatalogueFile.ROWS_MAX));
        }
        return draft;
    }

    private static void addPhrase(
            ImportFileCheck check, FieldRow row, Language language, BrandTranslations stored, Draft draft) {
        TranslatedBrandText phrase =
                new TranslatedBrandText(row.text("original"), language.tag(), row.text("translation"));
        phrase.faults().forEach(fault -> check.fault(fault.inLine(row.line())));
        String before = stored.of(phrase.original()).getOrDefault(phrase.language(), "");
        String after = phrase.translation().isEmpty() ? before : phrase.translation();
        check.row(
                row.line(),
                before.isEmpty() && !after.isEmpty(),
                ImportRowChange.of(phrase.original() + " · " + phrase.language())
                        .with("translation", before, after));
        if (!after.equals(before)) {
            draft.phrases().add(phrase);
        }
    }

    private void addProduct(ImportFileCheck check, FieldRow row, Language language, Draft draft) {
        Optional<Gtin> gtin = Gtin.read(row.text("gtin"));
        Optional<ProductData> known = gtin.map(draft.sheets()::get)
                .or(() -> gtin.flatMap(one -> productRepository.findByGtin(one))
                        .filter(product -> !product.isWithdrawn())
                        .map(Product::sheet));
        if (known.isEmpty()) {
            check.fault(row.fault("gtin", "translation.no-product"));
            return;
        }
        ProductTexts words = new ProductTexts(
                row.text("name"),
                row.text("description"),
                List.of(row.text("signs").split("\\R|\\|", -1)));
        ProductData sheet = known.get().withWords(language, words);
        if (!words.fitsTheLimits()) {
            check.fault(row.fault("", "product.translation-length"));
        } else if (sheet.translations().size() > ProductData.LANGUAGES_MAX) {
            check.fault(row.fault("language", "translation.too-many", ProductData.LANGUAGES_MAX));
        }
        check.row(
                row.line(),
                sheet.translations().size() > known.get().translations().size(),
                ImportRowChange.of(sheet.name() + " · " + language)
                        .withAll(cells(known.get(), language), cells(sheet, language)));
        draft.sheets().put(gtin.orElseThrow(), sheet);
    }

    private static Map<String, String> cells(ProductData sheet, Language language) {
        ProductTexts words = sheet.translations().getOrDefault(language.tag(), ProductTexts.NONE);
        return Map.of(
                "name", words.name(), "description", words.description(), "signs", String.join(" | ", words.signs()));
    }
}
