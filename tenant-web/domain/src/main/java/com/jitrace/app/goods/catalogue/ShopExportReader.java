package com.jitrace.app.goods.catalogue;

import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;

/**
 * Turns the product export of Shopify or WooCommerce into a catalogue. These have headers of their own, descriptions in HTML, and rows without a
 * barcode for parents and pictures. Shopify writes a product's title and description only in the row of its first variant.
 */
final class ShopExportReader {
    private static final Set<String> HANDLES = Set.of("handle", "urlhandle");
    private static final String WOOCOMMERCE_BARCODE = "gtinupceanorisbn";
    private static final Set<String> BARCODES =
            Set.of("variantbarcode", "variantbarcodes", "barcode", "barcodes", WOOCOMMERCE_BARCODE);
    private static final Set<String> NAMES = Set.of("title", "name");
    private static final Set<String> DESCRIPTIONS = Set.of("bodyhtml", "description");
    private static final List<String> OPTIONS = List.of("option1value", "option2value", "option3value");
    private static final Set<String> PICTURES = Set.of("imagesrc", "productimageurl", "images");
    private static final Set<String> VARIANT_PICTURES = Set.of("variantimage", "variantimageurl");
    private static final Set<String> FAULTS_OF_SIZE = Set.of("table.too-large", "table.too-many-rows");
    private static final int ROWS_MAX = 10_000;

    /** Of one description. The parser may make a dozen elements for each. */
    private static final int TAGS_MAX = 10_000;

    private static final String BLOCKS = "p, div, li, tr, br, h1, h2, h3, h4, h5, h6";
    private static final Pattern TAG =
            Pattern.compile("</(p|div|li|b|strong|em|span|h[1-6])>|<br ?/?>", Pattern.CASE_INSENSITIVE);

    private static final Pattern BETWEEN_BARCODES = Pattern.compile("\\s*[;|\\n]\\s*|,\\s*(?=[A-Za-z]|[0-9]{8})");
    private static final Pattern BARCODE_TYPE = Pattern.compile("^'?[A-Za-z][-\\w]{0,15}:\\s*");

    private final String prefixes;
    private final ImportTable table;
    private final int handle;
    private final int barcode;
    private final int name;
    private final int description;
    private final int picture;
    private final int variantPicture;
    private final int parent;
    private final List<Integer> options;
    private final Map<String, String> plainTexts = new HashMap<>();

    private ShopExportReader(ImportTable table, String prefixes) {
        this.prefixes = prefixes;
        this.table = table;
        handle = column(table, HANDLES);
        barcode = column(table, BARCODES);
        name = column(table, NAMES);
        description = column(table, DESCRIPTIONS);
        picture = column(table, PICTURES);
        variantPicture = column(table, VARIANT_PICTURES);
        parent = column(table, Set.of("parent"));
        options = OPTIONS.stream().map(option -> column(table, Set.of(option))).toList();
    }

    /** Any other table stays as it is. An export may be larger than other catalogues, because it has HTML and a row for each picture. */
    static ImportTable read(byte[] bytes, String codePage, ImportTableLimits kind, String prefixes)
            throws UnreadableTableException {
        try {
            ImportTable table = kind.read(bytes, codePage);
            return asCatalogue(table, prefixes).orElse(table);
        } catch (UnreadableTableException refusal) {
            if (!FAULTS_OF_SIZE.contains(refusal.fault().code())) {
                throw refusal;
            }
            return readLarge(bytes, codePage, kind, prefixes)
                    .filter(table -> table.rows().size() <= kind.rowsMax())
                    .orElseThrow(() -> refusal);
        }
    }

    private static Optional<ImportTable> readLarge(
            byte[] bytes, String codePage, ImportTableLimits kind, String prefixes) {
        try {
            return asCatalogue(
                    new ImportTableLimits(
                                    ImportTableLimits.BYTES_MAX,
                                    ROWS_MAX,
                                    kind.columnsMax(),
                                    kind.isColumn(),
                                    kind.isKey())
                            .read(bytes, codePage),
                    prefixes);
        } catch (UnreadableTableException noExportEither) {
            return Optional.empty();
        }
    }

    private static Optional<ImportTable> asCatalogue(ImportTable table, String prefixes)
            throws UnreadableTableException {
        ShopExportReader export = new ShopExportReader(table, prefixes);
        boolean known = export.handle >= 0 || column(table, Set.of(WOOCOMMERCE_BARCODE)) >= 0;
        if (!known || export.barcode < 0 || export.name < 0) {
            return Optional.empty();
        } else if (table.hasValues(export.barcode)) {
            return Optional.of(export.catalogue());
        } else if (IntStream.range(0, table.header().size())
                .noneMatch(column -> ColumnHeaderDictionary.GTIN.test(table.name(column)) && table.hasValues(column))) {
            throw new UnreadableTableException("table.shop-no-barcodes", table.name(export.barcode));
        }
        return Optional.empty();
    }

    static boolean isHeader(String text) {
        return HANDLES.contains(SpellingNormaliser.fold(text)) || BARCODES.contains(SpellingNormaliser.fold(text));
    }

    static boolean hasTags(String text) {
        return TAG.matcher(text).find();
    }

    private static int column(ImportTable table, Set<String> names) {
        return IntStream.range(0, table.header().size())
                .filter(column ->
                        names.contains(SpellingNormaliser.fold(table.header().get(column))))
                .findFirst()
                .orElse(-1);
    }

    private ImportTable catalogue() {
        Map<String, List<List<String>>> products =
                table.rows().stream().collect(Collectors.groupingBy(row -> ImportTable.cell(row, handle)));
        List<List<String>> rows = new ArrayList<>();
        Map<String, List<String>> parents = parents();
        List<Integer> lines = new ArrayList<>();
        for (int number = 1; number <= table.rows().size(); number++) {
            List<String> row = table.rows().get(number - 1);
            if (row.size() != table.header().size()) {
                rows.add(row); // the check names it
                lines.add(table.line(number));
            } else if (!gtin(row.get(barcode)).isEmpty()) {
                String product = ImportTable.cell(row, handle);
                rows.add(variant(
                        row,
                        product.isEmpty()
                                ? List.of(parents.getOrDefault(ImportTable.cell(row, parent), row))
                                : products.getOrDefault(product, List.of(row))));
                lines.add(table.line(number));
            }
        }
        ImportTable read =
                new ImportTable(header(), rows, lines, table.notes()).with(LocalisableMessage.of("table.shop"));
        int leftOut = table.rows().size() - rows.size();
        return leftOut == 0 ? read : read.with(LocalisableMessage.of("table.shop-left-out", leftOut));
    }

    /** WooCommerce names the parent of a variation by its SKU, or like "id:10". */
    private Map<String, List<String>> parents() {
        int id = column(table, Set.of("id"));
        int sku = column(table, Set.of("sku"));
        Map<String, List<String>> parents = new HashMap<>();
        for (List<String> row : table.rows()) {
            parents.put("id:" + ImportTable.cell(row, id), row);
            parents.put(ImportTable.cell(row, sku), row);
        }
        parents.remove("");
        return parents;
    }

    private List<String> header() {
        List<String> header = new ArrayList<>(table.header());
        header.set(barcode, "gtin");
        header.set(name, "name");
        if (description >= 0) {
            header.set(description, "description");
        }
        if (picture >= 0) {
            header.set(picture, ShopCatalogueColumns.PICTURES);
        }
        return header;
    }

    /** @param product all rows of the row's product */
    private List<String> variant(List<String> row, List<List<String>> product) {
        List<String> cells = new ArrayList<>(row);
        boolean several = product.stream()
                        .filter(other -> !optionsOf(other).isEmpty())
                        .limit(2)
                        .count()
                > 1;
        cells.set(barcode, gtin(row.get(barcode)));
        String title = ownOrFirst(row, product, name);
        cells.set(name, several && !optionsOf(row).isEmpty() ? title + ", " + optionsOf(row) : title);
        if (description >= 0) {
            cells.set(
                    description,
                    plainTexts.computeIfAbsent(ownOrFirst(row, product, description), ShopExportReader::plainText));
        }
        if (picture >= 0) {
            cells.set(picture, pictures(row, product));
        }
        if (picture >= 0 && variantPicture >= 0) {
            cells.set(variantPicture, "");
        }
        return cells;
    }

    /** Shopify lists a variant's barcodes like "ean:…; upc:…". The brand's own comes first; "" if all are of other types, such as ASINs. */
    private String gtin(String cell) {
        List<String> numbers = BETWEEN_BARCODES
                .splitAsStream(cell)
                .map(one -> BARCODE_TYPE.matcher(one).replaceFirst(""))
                .filter(number -> cell.indexOf(':') < 0 || number.matches("[-0-9 .,E+']+"))
                .toList();
        return Stream.of(
                        numbers.stream()
                                .filter(one -> Gtin.read(one)
                                        .filter(gtin -> gtin.isUnder(prefixes))
                                        .isPresent()),
                        numbers.stream().filter(one -> Gtin.read(one).isPresent()),
                        numbers.stream())
                .flatMap(some -> some)
                .findFirst()
                .orElse("");
    }

    /** The variant's own picture, then those of its product that do not show another variant. */
    private String pictures(List<String> row, List<List<String>> product) {
        Set<String> ofVariants = product.stream()
                .map(other -> ImportTable.cell(other, variantPicture))
                .collect(Collectors.toSet());
        return Stream.concat(
                        Stream.of(ImportTable.cell(row, handle >= 0 ? variantPicture : picture)),
                        product.stream()
                                .map(other -> ImportTable.cell(other, picture))
                                .filter(address -> !ofVariants.contains(address)))
                .filter(address -> !address.isEmpty())
                .distinct()
                .limit(ProductData.PICTURES_MAX)
                .collect(Collectors.joining(" "));
    }

    private static String ownOrFirst(List<String> row, List<List<String>> product, int column) {
        return row.get(column).isEmpty() ? ImportTable.cell(product.getFirst(), column) : row.get(column);
    }

    private String optionsOf(List<String> row) {
        return options.stream()
                .map(column -> ImportTable.cell(row, column))
                .filter(value -> !value.isEmpty())
                .collect(Collectors.joining(", "));
    }

    /** One line for each paragraph. WooCommerce writes a line break as a backslash and n. */
    private static String plainText(String html) {
        if (html.chars().filter(c -> c == '<').count() > TAGS_MAX) {
            return html; // which is too long for a description
        }
        Element body = Jsoup.parseBodyFragment(html.replace("\\n", "\n")).body();
        body.select(BLOCKS).forEach(block -> block.prependText("\n").appendText("\n"));
        body.select("td, th").forEach(cell -> cell.appendText(" "));
        return body.wholeText()
                .lines()
                .map(line -> line.replaceAll("\\h+", " ").strip())
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
    }
}
