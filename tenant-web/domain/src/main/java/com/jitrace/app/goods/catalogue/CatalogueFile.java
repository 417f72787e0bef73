package com.jitrace.app.goods.catalogue;

import com.jitrace.app.extension.PackFieldSet;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** A product catalogue as a table: columns gtin, name, description, and one per attribute as {@code pack.attribute}. */
final class CatalogueFile {
    static final int BYTES_MAX = 1024 * 1024;
    static final int ROWS_MAX = 1_000;
    private static final int COLUMNS_MAX = 200;
    private static final List<ImportField> FIELDS = List.of(
            ImportField.of("gtin", ColumnHeaderDictionary.GTIN).required(),
            ImportField.of(
                            "name",
                            ColumnHeaderDictionary.NAME,
                            ColumnHeaderDictionary.PRODUCT_NAME,
                            ColumnHeaderDictionary.ARTICLE_NAME)
                    .exportedAs("fact.product")
                    .required(),
            ImportField.of("description", ColumnHeaderDictionary.DESCRIPTION));
    private static final Pattern ATTRIBUTE = Pattern.compile("[a-z][a-z0-9-]*\\.[a-z][a-z0-9-]*");
    private static final ImportTableLimits KIND = new ImportTableLimits(
            BYTES_MAX,
            ROWS_MAX,
            COLUMNS_MAX,
            header -> FIELDS.stream().anyMatch(field -> field.isCalled(header)) || ShopExportReader.isHeader(header),
            cell -> cell.length() > 11 && Gtin.read(cell).isPresent());

    /** @param sheet only what the row says */
    record Row(int line, Gtin gtin, ProductData sheet, String sku, String unit, List<String> pictureAddresses) {}

    private final ImportFileCheck check;
    private final ShopCatalogueColumns shopColumns;
    private final Map<String, Product> known;
    private final ProductPackFields.Checker packs;
    private final String prefixes;
    private final Set<Gtin> seen = new HashSet<>();

    /** @param known by GTIN */
    CatalogueFile(ImportFileCheck check, Map<String, Product> known, ProductPackFields.Checker packs, String prefixes) {
        this.check = check;
        this.shopColumns = new ShopCatalogueColumns(check);
        this.known = known;
        this.packs = packs;
        this.prefixes = prefixes;
    }

    /** @param prefixes the brand's GS1 company prefixes */
    static ImportTable table(byte[] bytes, String codePage, String prefixes) throws UnreadableTableException {
        return ShopExportReader.read(bytes, codePage, KIND, prefixes);
    }

    /** Each header in the form of an attribute is a field too, so that a mistyped one is a fault. */
    static List<ImportField> fields(ImportTable table, List<PackFieldSet> offered) {
        Map<String, ImportField> fields = new LinkedHashMap<>();
        FIELDS.forEach(field -> fields.put(field.id(), field));
        ShopCatalogueColumns.FIELDS.forEach(field -> fields.put(field.id(), field));
        offered.forEach(set -> set.fields().forEach(field -> fields.put(field.name(), field.asColumn())));
        table.header().stream()
                .map(header -> header.toLowerCase(Locale.ROOT))
                .filter(ATTRIBUTE.asMatchPredicate())
                .forEach(name -> fields.putIfAbsent(
                        name, ImportField.of(name, new BilingualText(name, name), List.of(name::equalsIgnoreCase))));
        return List.copyOf(fields.values());
    }

    /** Those without a fault. */
    List<Row> rows() {
        List<Row> rows =
                check.wholeRows().stream().flatMap(row -> read(row).stream()).toList();
        rows.stream()
                .filter(row -> ShopExportReader.hasTags(row.sheet().description()))
                .findFirst()
                .ifPresent(row -> check.note(LocalisableMessage.of("table.tags", row.line())));
        return rows;
    }

    private Optional<Row> read(FieldRow row) {
        Optional<Gtin> gtin = gtin(row);
        Optional<Product> product = gtin.map(one -> known.get(one.value()));
        String name = row.text("name").isEmpty()
                ? product.map(Product::name).orElse("")
                : SpellingNormaliser.keeping(product.map(Product::name).orElse(""), row.text("name"));
        if (name.isBlank() || name.length() > ProductData.NAME_CHARACTERS_MAX) {
            check.fault(row.fault("name", "import.name-length", ProductData.NAME_CHARACTERS_MAX));
        }
        if (row.text("description").length() > ProductData.DESCRIPTION_CHARACTERS_MAX) {
            check.fault(row.fault("description", "import.description-length", ProductData.DESCRIPTION_CHARACTERS_MAX));
        }
        Map<String, String> attributes = row.values();
        FIELDS.forEach(field -> attributes.remove(field.id()));
        ShopCatalogueColumns.FIELDS.forEach(field -> attributes.remove(field.id()));
        attributes.replaceAll(packs::canonical);
        packs.problemsOver(product.map(one -> one.sheet().attributes()).orElse(Map.of()), attributes)
                .forEach(fault -> check.fault(fault.inLine(row.line()).withValue(row.text(fault.field()))));
        if (check.hasFault(row.line())) {
            return Optional.empty();
        }
        Row read = new Row(
                row.line(),
                gtin.orElseThrow(),
                ProductData.of(name, row.text("description"), attributes),
                shopColumns.sku(row),
                shopColumns.unit(row),
                shopColumns.pictures(row, product));
        describe(read, product);
        return Optional.of(read);
    }

    private Optional<Gtin> gtin(FieldRow row) {
        Optional<Gtin> gtin = Gtin.read(row.text("gtin"));
        if (gtin.isEmpty()) {
            check.fault(row.fault(
                    "gtin",
                    row.text("gtin").matches("[0-9][.,][0-9]+[eE]\\+?[0-9]+")
                            ? "import.gtin-shortened"
                            : "import.not-a-gtin"));
        } else if (!seen.add(gtin.get())) {
            check.fault(row.fault("gtin", "import.gtin-twice"));
        } else if (!gtin.get().isInternal() || !known.containsKey(gtin.get().value())) {
            ProductValidator.foreign(gtin.get(), prefixes).ifPresent(fault -> check.fault(fault.inLine(row.line())));
        }
        return gtin;
    }

    /** A withdrawn product comes back, and so counts as new. */
    private void describe(Row row, Optional<Product> product) {
        Optional<ProductData> before = product.map(Product::sheet);
        ProductData after = before.map(row.sheet()::withTheRestOf).orElse(row.sheet());
        String sku = product.map(Product::sku).orElse("");
        String unit = product.map(Product::unit).orElse("");
        check.row(
                row.line(),
                product.map(Product::isWithdrawn).orElse(true),
                ImportRowChange.of(row.gtin().value())
                        .with("name", before.map(ProductData::name).orElse(""), after.name())
                        .with(
                                "description",
                                before.map(ProductData::description).orElse(""),
                                after.description())
                        .with(ShopCatalogueColumns.SKU, sku, row.sku().isEmpty() ? sku : row.sku())
                        .with(ShopCatalogueColumns.UNIT, unit, row.unit().isEmpty() ? unit : row.unit())
                        .with(
                                ShopCatalogueColumns.PICTURES,
                                row.pictureAddresses().isEmpty()
                                        ? ""
                                        : String.valueOf(row.pictureAddresses().size()))
                        .withAll(before.map(ProductData::attributes).orElse(Map.of()), after.attributes()));
    }
}
