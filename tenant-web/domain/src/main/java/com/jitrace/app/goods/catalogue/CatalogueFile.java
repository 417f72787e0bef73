package com.jitrace.app.goods.catalogue;

import com.jitrace.app.table.Table;
import com.jitrace.app.table.TableKind;
import com.jitrace.app.table.UnreadableTable;
import com.jitrace.app.text.Sentence;
import com.jitrace.app.text.Spelling;
import com.jitrace.spi.Problem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.regex.Pattern;

/** A product catalogue as a table: columns gtin, name, description, and one per attribute as {@code pack.attribute}. */
final class CatalogueFile {
    static final int BYTES_MAX = 1024 * 1024;
    static final int ROWS_MAX = 1_000;
    private static final int COLUMNS_MAX = 200;

    /** The folded headers that mean a field. */
    private static final Map<String, Pattern> FIELDS = Map.of(
            "gtin", Pattern.compile("(gtin|ean)(8|12|13|14|code)?|upc|barcode|(商品)?条形?码"),
            "name",
                    Pattern.compile(
                            "(product|produkt|artikel)?name|(artikel)?bezeichnung|nom|nombre|nome|(产品|商品)?名称|品名"),
            "description",
                    Pattern.compile("(product)?description|beschreibung|descripcion|descrizione|(产品|商品)?(描述|说明)"));

    private static final Pattern ATTRIBUTE = Pattern.compile("[a-z][a-z0-9-]*\\.[a-z][a-z0-9-]*");
    private static final TableKind KIND = new TableKind(
            BYTES_MAX,
            ROWS_MAX,
            COLUMNS_MAX,
            header -> meaning(header).isPresent() || ShopExport.isHeader(header),
            cell -> cell.length() > 11 && Gtin.read(cell).isPresent());

    /**
     * @param number as a spreadsheet shows it
     * @param columns the fields and attributes about which the file says something
     */
    record Row(int number, Gtin gtin, ProductData sheet, Set<String> columns) {}

    record Content(List<Row> rows, List<RowProblem> problems, List<Sentence> notes) {}

    private final Function<Map<String, String>, List<Problem>> packs;
    private final BinaryOperator<String> canonical;
    private final Map<String, Integer> columns = new TreeMap<>();
    private final List<Row> rows = new ArrayList<>();
    private final List<RowProblem> problems = new ArrayList<>();
    private final Set<Gtin> seen = new HashSet<>();

    private CatalogueFile(Function<Map<String, String>, List<Problem>> packs, BinaryOperator<String> canonical) {
        this.packs = packs;
        this.canonical = canonical;
    }

    static Table table(byte[] bytes) throws UnreadableTable {
        return ShopExport.asCatalogue(KIND.read(bytes));
    }

    /** @param canonical gives the canonical text for an attribute and its cell */
    static Content read(
            byte[] bytes, Function<Map<String, String>, List<Problem>> packs, BinaryOperator<String> canonical) {
        try {
            return read(table(bytes), packs, canonical);
        } catch (UnreadableTable e) {
            return unreadable(e);
        }
    }

    static Content read(
            Table table, Function<Map<String, String>, List<Problem>> packs, BinaryOperator<String> canonical) {
        try {
            return new CatalogueFile(packs, canonical).read(table);
        } catch (UnreadableTable e) {
            return unreadable(e);
        }
    }

    private static Content unreadable(UnreadableTable e) {
        String key = e.why().key();
        // REST clients know these causes by the codes of catalogues
        String code = switch (key) {
            case "table.too-large" -> "import.too-large";
            case "table.too-many-rows" -> "import.too-many-rows";
            case "table.quote" -> "import.not-csv";
            default -> key;
        };
        return new Content(
                List.of(), List.of(new RowProblem(0, "", "", code, e.why().arguments())), List.of());
    }

    static Optional<String> meaning(String header) {
        String folded = Spelling.fold(header);
        return FIELDS.entrySet().stream()
                .filter(field -> field.getValue().matcher(folded).matches())
                .map(Map.Entry::getKey)
                .findFirst()
                .or(() -> Optional.of(header.toLowerCase(Locale.ROOT)).filter(ATTRIBUTE.asMatchPredicate()));
    }

    private Content read(Table table) throws UnreadableTable {
        for (int column = 0; column < table.header().size(); column++) {
            Optional<String> meaning = meaning(table.header().get(column));
            Integer other = meaning.isPresent() && table.hasValues(column) ? columns.put(meaning.get(), column) : null;
            if (other != null) {
                throw new UnreadableTable("table.column-twice", table.name(other), table.name(column));
            }
        }
        table.refuseErrors(columns::containsValue);
        for (String needed : List.of("gtin", "name")) {
            if (table.header().stream().noneMatch(header -> meaning(header).equals(Optional.of(needed)))) {
                problems.add(RowProblem.of(0, needed, "", "import.column-missing", needed));
            }
        }
        if (problems.isEmpty()) {
            for (int row = 1; row <= table.rows().size(); row++) {
                List<String> cells = table.rows().get(row - 1);
                if (cells.size() == table.header().size()) {
                    row(table.line(row), cells);
                } else {
                    problems.add(RowProblem.of(table.line(row), "", "", "import.wrong-number-of-cells"));
                }
            }
        }
        Table noted = rows.stream()
                .filter(row -> ShopExport.hasTags(row.sheet().description()))
                .findFirst()
                .map(row -> table.with(Sentence.of("table.tags", row.number())))
                .orElse(table);
        return new Content(List.copyOf(rows), List.copyOf(problems), noted.notes(columns::containsValue));
    }

    private String cell(List<String> cells, String field) {
        return Table.cell(cells, columns.getOrDefault(field, -1));
    }

    private void row(int number, List<String> cells) {
        int before = problems.size();
        String typed = cell(cells, "gtin");
        Optional<Gtin> gtin = Gtin.read(typed);
        if (gtin.isEmpty()) {
            problems.add(RowProblem.of(
                    number,
                    "gtin",
                    typed,
                    typed.matches("[0-9][.,][0-9]+[eE]\\+?[0-9]+") ? "import.gtin-shortened" : "import.not-a-gtin"));
        } else if (!seen.add(gtin.get())) {
            problems.add(RowProblem.of(number, "gtin", typed, "import.gtin-twice"));
        }
        String name = cell(cells, "name");
        if (name.isBlank() || name.length() > ProductData.NAME_CHARACTERS_MAX) {
            problems.add(RowProblem.of(
                    number, "name", name, "import.name-length", String.valueOf(ProductData.NAME_CHARACTERS_MAX)));
        }
        String description = cell(cells, "description");
        if (description.length() > ProductData.DESCRIPTION_CHARACTERS_MAX) {
            problems.add(RowProblem.of(
                    number,
                    "description",
                    description,
                    "import.description-length",
                    String.valueOf(ProductData.DESCRIPTION_CHARACTERS_MAX)));
        }
        Map<String, String> attributes = new TreeMap<>();
        columns.keySet().stream()
                .filter(column -> !FIELDS.containsKey(column))
                .forEach(column -> attributes.put(column, canonical.apply(column, cell(cells, column))));
        packs.apply(attributes)
                .forEach(p -> problems.add(new RowProblem(
                        number, p.attributeId(), cell(cells, p.attributeId()), p.code(), p.arguments())));
        if (problems.size() == before && gtin.isPresent()) {
            attributes.values().removeIf(String::isEmpty);
            rows.add(new Row(
                    number, gtin.get(), ProductData.of(name, description, attributes), Set.copyOf(columns.keySet())));
        }
    }
}
