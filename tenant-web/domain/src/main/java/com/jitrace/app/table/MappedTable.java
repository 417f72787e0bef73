package com.jitrace.app.table;

import com.jitrace.app.text.LocalisableMessage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A table whose columns are matched to fields. */
public final class MappedTable {
    public static final MappedTable EMPTY =
            new MappedTable(new ImportTable(List.of(), List.of(), List.of(), List.of()), List.of(), ColumnChoices.NONE);

    private static final String MASK = "••••••";

    /** @param line as a spreadsheet shows it */
    public record FieldRow(MappedTable file, int line, List<String> cells) {
        /** "" if the field has no column. An identifier comes without the marks that exports add. */
        public String text(String field) {
            return text(file.column(field));
        }

        private String text(int column) {
            return file.readers.getOrDefault(column, UnaryOperator.identity()).apply(ImportTable.cell(cells, column));
        }

        /** All cells as {@link #text} reads them. */
        public List<String> texts() {
            return IntStream.range(0, cells.size()).mapToObj(this::text).toList();
        }

        /** By field. Empty cells are left out, because they change nothing. */
        public Map<String, String> values() {
            Map<String, String> values = new LinkedHashMap<>();
            file.columns.forEach((field, column) -> values.put(field, text(column)));
            values.values().removeIf(String::isEmpty);
            return values;
        }

        /** Cells of a row of another length than the header may have shifted. */
        public boolean isWhole() {
            return cells.size() == file.table.header().size();
        }

        public FieldFault fault(String field, String key, Object... arguments) {
            return FieldFault.of(field, key, arguments).inLine(line).withValue(text(field));
        }
    }

    private final ImportTable table;
    private final List<ImportField> fields;
    private final ColumnChoices choices;
    private final Map<Integer, UnaryOperator<String>> readers = new HashMap<>();
    private final BitSet skippedLines = new BitSet();
    private final Set<Integer> usedWithoutField = new HashSet<>();
    private final Set<Integer> repeated = new HashSet<>();
    private final Map<String, Integer> columns = new LinkedHashMap<>();
    private final List<FieldFault> faults = new ArrayList<>();

    /** @param fields an earlier one gets a column that two could have */
    public MappedTable(ImportTable table, List<ImportField> fields, ColumnChoices choices) {
        this.table = table;
        this.fields = List.copyOf(fields);
        this.choices = choices;
        fields.forEach(field -> Optional.ofNullable(choices.columns().get(field.id()))
                .filter(column -> column >= 0)
                .ifPresent(column -> columns.put(field.id(), column)));
        for (ImportField field : fields) {
            if (!isChosen(field)) {
                find(field).ifPresent(column -> columns.put(field.id(), column));
            }
        }
        for (ImportField field : fields) {
            if (!isChosen(field) && !has(field.id())) {
                findByTitle(field).ifPresent(column -> columns.put(field.id(), column));
            }
            if (has(field.id())) {
                addReader(field);
                findBrokenCell(field);
            } else if (field.isRequired()) {
                faults.add(FieldFault.of(field.id(), "import.column-missing", field.id()));
            }
        }
    }

    private Optional<Integer> find(ImportField field) {
        Predicate<String> ranksLast = ColumnHeaderDictionary::ranksLast;
        return findFilled(field, ranksLast.negate(), true)
                .or(() -> findFilled(field, ranksLast, field.isRequired()))
                .or(() -> findUntypical(field));
    }

    private Optional<Integer> findFilled(ImportField field, Predicate<String> rank, boolean twiceIsFault) {
        Predicate<String> typical = field.typicalCell().orElse(cell -> !cell.isEmpty());
        for (Predicate<String> header : field.headers()) {
            List<Integer> filled = undecided(header.and(rank))
                    .filter(column -> table.cells(column).anyMatch(typical))
                    .toList();
            if (filled.size() > 1 && twiceIsFault && field.typicalCell().isEmpty()) {
                repeated.addAll(filled.subList(1, filled.size()));
                faults.add(
                        FieldFault.of("", "table.column-twice", table.name(filled.get(0)), table.name(filled.get(1))));
            }
            if (!filled.isEmpty()) {
                return Optional.of(filled.getFirst());
            }
        }
        return Optional.empty();
    }

    private Optional<Integer> findUntypical(ImportField field) {
        List<Integer> called = field.headers().stream().flatMap(this::undecided).toList();
        // in an ERP's list of serials, "code" is the number of their product
        boolean firstIsNoCode = field.kind() == CellValueKind.CODE
                && called.size() > 1
                && ColumnSample.of(table, called.getFirst()).isRepeated();
        return called.stream()
                .filter(column ->
                        firstIsNoCode && ColumnSample.of(table, column).tellsRowsApart())
                .findFirst()
                .or(() -> called.stream().findFirst());
    }

    /** A title like "Number" is also what files call the count of their rows. */
    private Optional<Integer> findByTitle(ImportField field) {
        return undecided(field::isTitled)
                .filter(column ->
                        field.isRequired() || !ColumnSample.of(table, column).numbersTheRows())
                .findFirst();
    }

    private void addReader(ImportField field) {
        int column = column(field.id());
        if (kindOf(field).isStoredIdentifier()) {
            readers.put(
                    column,
                    choices.has(column, ColumnChoices.Answer.ACCEPT)
                            ? IdentifierCellCleaner.readerAsWritten(table.cells(column))
                            : IdentifierCellCleaner.reader(table.cells(column), kindOf(field)));
        }
    }

    /** A pack's or a part's own column of serials or lots is known only by its header. */
    public CellValueKind kindOf(ImportField field) {
        return field.kind() == CellValueKind.TEXT
                        && ColumnHeaderDictionary.SERIAL
                                .or(ColumnHeaderDictionary.LOT)
                                .test(header(field.id()))
                ? CellValueKind.REFERENCE
                : field.kind();
    }

    /** Whether a person or program has said which column it has. */
    public boolean isChosen(ImportField field) {
        return choices.columns().containsKey(field.id());
    }

    public ColumnChoices choices() {
        return choices;
    }

    /** For a column that has no field, and that the importer reads together with others, like one of units. */
    public void markUsed(int column) {
        usedWithoutField.add(column);
    }

    public boolean isUsed(int column) {
        return columns.containsValue(column) || usedWithoutField.contains(column);
    }

    /** Takes a line out of the {@link #rows}. */
    public void skip(int line) {
        skippedLines.set(line);
    }

    private void findBrokenCell(ImportField field) {
        rows().filter(row -> field.brokenCell().test(row.text(field.id())))
                .findFirst()
                .ifPresent(row -> faults.add(FieldFault.of(
                        "",
                        row.text(field.id()).equals(ImportTable.NOT_COMPUTED)
                                ? "table.not-computed"
                                : "table.error-cell",
                        row.line(),
                        header(field.id()),
                        row.text(field.id()))));
    }

    /** The columns with such a header that are neither used nor left out on purpose. */
    public Stream<Integer> undecided(Predicate<String> header) {
        return IntStream.range(0, table.header().size())
                .filter(column -> !columns.containsValue(column)
                        && !choices.leftOut().contains(column)
                        && header.test(table.header().get(column)))
                .boxed();
    }

    public ImportTable table() {
        return table;
    }

    public List<ImportField> fields() {
        return fields;
    }

    /** By field, counted from 0. */
    public Map<String, Integer> columns() {
        return Collections.unmodifiableMap(columns);
    }

    /** Why its rows cannot be read. */
    public List<FieldFault> faults() {
        return List.copyOf(faults);
    }

    /** Whether the column is a fault because an earlier one means the same. */
    public boolean isRepeated(int column) {
        return repeated.contains(column);
    }

    public boolean has(String field) {
        return columns.containsKey(field);
    }

    /** -1 if the field has none. */
    public int column(String field) {
        return columns.getOrDefault(field, -1);
    }

    /** The column in which a fault can be corrected, or -1. A fault names its field without the unit. */
    public int columnOf(FieldFault fault) {
        Pattern withUnit = Pattern.compile("(?iu)" + Pattern.quote(fault.field()) + "( ?[\\[(（].*)?");
        return has(fault.field())
                ? column(fault.field())
                : columns.keySet().stream()
                        .filter(withUnit.asMatchPredicate())
                        .findFirst()
                        .map(this::column)
                        .orElse(-1);
    }

    /** As the file writes it, or "". */
    public String header(String field) {
        return ImportTable.cell(table.header(), column(field));
    }

    /** A cell of this column as previews, faults and notes may quote it. A hidden code is masked, because it lets its reader claim the item. */
    public String shown(int column, String cell) {
        boolean isHidden = ColumnHeaderDictionary.HIDDEN_CODE.test(ImportTable.cell(table.header(), column))
                || fields.stream()
                        .anyMatch(field -> column >= 0
                                && column(field.id()) == column
                                && field.headers().contains(ColumnHeaderDictionary.HIDDEN_CODE));
        return isHidden && !cell.isEmpty() ? MASK : cell;
    }

    /** "" if the column is not used. */
    public String fieldOf(int column) {
        return columns.keySet().stream()
                .filter(field -> column(field) == column)
                .findFirst()
                .orElse("");
    }

    public Stream<FieldRow> rows() {
        return IntStream.rangeClosed(1, table.rows().size())
                .filter(number -> !skippedLines.get(table.line(number)))
                .mapToObj(this::row);
    }

    /** The first below the header is 1. */
    public FieldRow row(int number) {
        return new FieldRow(this, table.line(number), table.rows().get(number - 1));
    }

    /** The field's cell in a line; "" if there is none. */
    public String cell(int line, String field) {
        int number = table.row(line);
        return number == 0 ? "" : row(number).text(field);
    }

    /** How it was read, with the columns that are not used. */
    public List<LocalisableMessage> notes() {
        return table.notes(this::isUsed);
    }
}
