package com.jitrace.app.goods.catalogue;

import com.jitrace.app.goods.media.MediaFileFinder;
import com.jitrace.app.goods.media.MediaFileQueries;
import com.jitrace.app.goods.media.kind.MediaKind;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportRun;
import com.jitrace.app.organisation.suspension.BrandSuspension;
import com.jitrace.app.organisation.suspension.SuspensionQueries;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.SaveResult;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates and changes a brand's products, one by one or from a catalogue file. A file is taken completely or not at all. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ProductService {
    public sealed interface Import permits Described, Faulty {}

    /**
     * The products are stored and on their way to the chain.
     *
     * @param outboxId row in the brand's outbox; 0 when nothing was new
     * @param products how many are new or changed
     */
    public record Described(long outboxId, int products) implements Import {}

    /** Nothing was stored; every problem is listed. */
    public record Faulty(List<FieldFault> problems) implements Import {
        public Faulty {
            problems = List.copyOf(problems);
        }
    }

    private static final Faulty SUSPENDED = new Faulty(List.of(FieldFault.of("gtin", BrandSuspension.REFUSAL)));

    private final UnitOfWork unitOfWork;
    private final ProductVersionWriter productVersionWriter;
    private final MediaFileFinder mediaFileFinder;
    private final OrganisationDirectory organisationDirectory;
    private final ProductValidator productValidator;
    private final PictureDownloadJob pictureDownloadJob;
    private final ProductDraftRepository productDraftRepository;
    private final ProductRepository productRepository;
    private final ProductVersionRepository productVersionRepository;
    private final MediaFileQueries mediaFileQueries;
    private final SuspensionQueries suspensionQueries;

    @Inject
    ProductService(
            UnitOfWork unitOfWork,
            ProductVersionWriter productVersionWriter,
            MediaFileFinder mediaFileFinder,
            OrganisationDirectory organisationDirectory,
            ProductValidator productValidator,
            PictureDownloadJob pictureDownloadJob,
            ProductDraftRepository productDraftRepository,
            ProductRepository productRepository,
            ProductVersionRepository productVersionRepository,
            MediaFileQueries mediaFileQueries,
            SuspensionQueries suspensionQueries) {
        this.pictureDownloadJob = pictureDownloadJob;
        this.unitOfWork = unitOfWork;
        this.productVersionWriter = productVersionWriter;
        this.mediaFileFinder = mediaFileFinder;
        this.organisationDirectory = organisationDirectory;
        this.productValidator = productValidator;
        this.productDraftRepository = productDraftRepository;
        this.productRepository = productRepository;
        this.productVersionRepository = productVersionRepository;
        this.mediaFileQueries = mediaFileQueries;
        this.suspensionQueries = suspensionQueries;
    }

    /** The published data of the signed-in brand's product with this GTIN. */
    public Optional<ProductData> published(String gtin) {
        return Gtin.read(gtin)
                .flatMap(read -> unitOfWork.inTransaction(
                        () -> productRepository.findByGtin(read).map(Product::sheet)));
    }

    /**
     * The product that a form would replace by mistake: one with the typed GTIN, also a withdrawn one, that the form was not opened for.
     *
     * @param openedFor the GTIN of the product or draft that the form began with, or ""
     */
    public Optional<Product> otherWithGtin(String typed, String openedFor) {
        return Gtin.read(typed)
                .filter(gtin -> !Gtin.read(openedFor).equals(Optional.of(gtin)))
                .flatMap(gtin -> unitOfWork.inTransaction(() -> productRepository.findByGtin(gtin)));
    }

    /** Stores a catalogue that comes with the product, such as the demo's. Uploaded ones go through {@link CatalogueImporter}. */
    public Import take(String csv) {
        ImportTable table = ImportTable.parse(csv);
        ImportFileCheck check = ImportFileCheck.of(
                new MappedTable(table, CatalogueFile.fields(table, List.of()), ColumnChoices.NONE), ImportOptions.NONE);
        List<CatalogueFile.Row> rows = productValidator.rows(check);
        return switch (check.isGood() ? store(rows, ImportRun.DIRECT) : new SaveResult.NotStored(check.faults())) {
            case SaveResult.Stored stored ->
                new Described(stored.submissions().stream().findFirst().orElse(0L), stored.changed());
            case SaveResult.NotStored not -> new Faulty(not.faults());
        };
    }

    SaveResult store(List<CatalogueFile.Row> rows, ImportRun run) {
        SignedInUser who = unitOfWork.user();
        PartyId party = organisationDirectory.brandParty(who.organisation());
        return unitOfWork.inTransaction(() -> run.whole(() -> {
            if (addsWhileSuspended(rows.stream().map(CatalogueFile.Row::gtin))) {
                return new SaveResult.NotStored(SUSPENDED.problems());
            }
            List<ProductVersionWriter.Change> changes = new ArrayList<>();
            int changed = 0;
            for (CatalogueFile.Row row : rows) {
                ProductData sheet = productRepository
                        .findByGtin(row.gtin())
                        .map(known -> row.sheet().withTheRestOf(known.sheet()))
                        .orElse(row.sheet());
                Optional<ProductVersionWriter.Change> change = productVersionWriter.next(row.gtin(), sheet);
                change.ifPresent(changes::add);
                boolean newSku = !row.sku().isEmpty() && setSku(row.gtin(), row.sku());
                boolean newUnit = !row.unit().isEmpty() && setUnit(row.gtin(), row.unit());
                changed += change.isPresent()
                                || newSku
                                || newUnit
                                || !row.pictureAddresses().isEmpty()
                        ? 1
                        : 0;
            }
            pictureDownloadJob.start(rows);
            return new SaveResult.Stored(
                    List.of(),
                    0,
                    changed,
                    changes.isEmpty() ? List.of() : List.of(productVersionWriter.send(who, party, changes)));
        }));
    }

    /** Gives a stored product its SKU, of up to {@link Product#SKU_CHARACTERS_MAX} characters; "" removes it. False if nothing changes. */
    public boolean setSku(String gtin, String sku) {
        return Gtin.read(gtin)
                .map(read -> unitOfWork.inTransaction(() -> setSku(read, sku.strip())))
                .orElse(false);
    }

    private boolean setSku(Gtin gtin, String sku) {
        Optional<Product> changed = productRepository
                .findByGtin(gtin)
                .filter(product -> !product.sku().equals(sku));
        changed.ifPresent(product -> product.setSku(sku));
        return changed.isPresent();
    }

    /** Gives a stored product a unit that has no {@linkplain Product#unitFault fault}; "" removes it. False if nothing changes. */
    public boolean setUnit(String gtin, String unit) {
        return Gtin.read(gtin)
                .map(read -> unitOfWork.inTransaction(() -> setUnit(read, unit)))
                .orElse(false);
    }

    private boolean setUnit(Gtin gtin, String unit) {
        Optional<Product> changed = productRepository
                .findByGtin(gtin)
                .filter(product -> !product.unit().equals(unit));
        changed.ifPresent(product -> product.setUnit(unit));
        return changed.isPresent();
    }

    /** Stores one product's data: a new product, or a new version of the product with this GTIN. */
    public Import take(ProductForm form) {
        return take(form, Map.of());
    }

    /** The same with words in further languages. Languages that are not named keep their words; {@link ProductTexts#NONE} removes them. */
    public Import take(ProductForm form, Map<String, ProductTexts> translations) {
        SignedInUser who = unitOfWork.user();
        PartyId party = organisationDirectory.brandParty(who.organisation());
        return checked(
                form,
                translations,
                (gtin, sheet) -> send(
                        who,
                        party,
                        productVersionWriter.next(gtin, sheet).stream().toList()));
    }

    /** Checks the same data and keeps them as the {@linkplain ProductDraftService draft} for their GTIN; readers see nothing of it. */
    public Import keepAsDraft(ProductForm form, Map<String, ProductTexts> translations) {
        return checked(form, translations, (gtin, sheet) -> {
            productDraftRepository.store(gtin, sheet, unitOfWork.now());
            return new Described(0, 0);
        });
    }

    /** What becomes of a sheet that is in order. */
    private interface SheetUse {
        Described of(Gtin gtin, ProductData sheet);
    }

    private Import checked(ProductForm draft, Map<String, ProductTexts> translations, SheetUse use) {
        List<FieldFault> problems = productValidator.problems(draft, translations);
        if (!problems.isEmpty()) {
            return new Faulty(problems);
        }
        return unitOfWork.inTransaction(() -> {
            if (!productValidator.hasPictures(draft)) {
                return new Faulty(List.of(FieldFault.of("pictures", "product.unknown-picture")));
            }
            Map<String, ProductForm.Held> held = held(draft);
            if (held.size() < draft.media().size()) {
                return new Faulty(List.of(FieldFault.of("media", "product.unknown-file")));
            }
            Gtin gtin = Gtin.read(draft.gtin()).orElseThrow();
            if (addsWhileSuspended(Stream.of(gtin))) {
                return SUSPENDED;
            }
            Map<String, ProductTexts> all = new HashMap<>();
            productRepository
                    .findByGtin(gtin)
                    .ifPresent(known -> all.putAll(known.sheet().translations()));
            all.putAll(translations);
            all.values().removeIf(ProductTexts.NONE::equals);
            if (all.size() > ProductData.LANGUAGES_MAX) {
                return new Faulty(
                        List.of(FieldFault.of("translations", "translation.too-many", ProductData.LANGUAGES_MAX)));
            }
            held.keySet().forEach(hash -> mediaFileFinder.name(hash));
            return use.of(gtin, draft.sheet(held, all));
        });
    }

    /** A suspended brand may still correct its products, because buyers read them. */
    private boolean addsWhileSuspended(Stream<Gtin> gtins) {
        return suspensionQueries.isInForce()
                && gtins.anyMatch(gtin -> productRepository.findByGtin(gtin).isEmpty());
    }

    /** Type and length of the files that a form names, as far as this brand has them. */
    private Map<String, ProductForm.Held> held(ProductForm draft) {
        Map<String, ProductForm.Held> held = new HashMap<>();
        draft.media()
                .forEach(named -> mediaFileQueries
                        .find(named.sha256())
                        .filter(file -> file.kind() != MediaKind.JPEG)
                        .ifPresent(file -> held.put(
                                file.hash(), new ProductForm.Held(file.kind().mediaType(), file.bytes()))));
        return held;
    }

    private Described send(SignedInUser who, PartyId party, List<ProductVersionWriter.Change> changes) {
        if (changes.isEmpty()) {
            return new Described(0, 0);
        }
        return new Described(productVersionWriter.send(who, party, changes), changes.size());
    }

    /** Takes a product out of the catalogue: it gets no more codes and releases. Saving its GTIN again brings it back. False for an unknown one. */
    @Allowed(Role.BRAND_ADMIN)
    public boolean withdraw(ProductId id) {
        return unitOfWork.inTransaction(() -> {
            Optional<Product> product = productRepository.find(id);
            product.ifPresent(Product::withdraw);
            return product.isPresent();
        });
    }

    /** The first GTIN of the brand's first prefix, for an example; one for use inside a company (GS1 prefix 20) if it has none. */
    public String firstGtin() {
        String prefix = organisationDirectory
                .find(unitOfWork.user().organisation())
                .map(brand -> brand.prefixes().split("\\D")[0])
                .filter(first -> !first.isEmpty())
                .orElse("20");
        String body = ("0" + prefix + "0".repeat(12)).substring(0, 13);
        return IntStream.range(0, 10)
                .mapToObj(check -> Gtin.read(body + check))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow()
                .value();
    }

    /** The versions of a product of the signed-in brand, newest first; empty for an unknown product. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public List<ProductVersion> versions(ProductId product) {
        return unitOfWork.inTransaction(() -> productVersionRepository.versionsOf(product));
    }

    /** The data of one version of a product of the signed-in brand. Saving them again restores that version. */
    public Optional<ProductData> version(ProductId product, int number) {
        return unitOfWork.readOnly(
                () -> productVersionRepository.sheetNumbered(product, number).map(ProductDataVersion::sheet));
    }
}
