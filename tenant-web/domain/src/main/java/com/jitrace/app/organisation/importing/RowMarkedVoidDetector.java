package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.table.CellValueKind;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.table.StatusColumnValue;
import com.jitrace.app.table.VoidedCellMatcher;
import com.jitrace.app.table.VoidedRowMark;
import com.jitrace.app.text.LocalisableMessage;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the rows that say that they do not count, in any column that the importer does not read. In a list of events each is a fault that can be left
 * out; for any other file the sender is asked what becomes of them.
 */
final class RowMarkedVoidDetector {
    /** The code of a marked row's fault. */
    private static final String MARKED = "STATUS";

    private final ImportFileCheck check;
    private final MappedTable file;
    private final Set<VoidedRowMark> marks;
    private final LocalDate today;

    RowMarkedVoidDetector(ImportFileCheck check, Set<VoidedRowMark> marks, LocalDate today) {
        this.check = check;
        this.file = check.file();
        this.marks = marks;
        this.today = today;
    }

    void ofEvents() {
        Stream.concat(statusFields().map(file::column), unreadColumns())
                .forEach(column -> marked(column).forEach(row -> {
                    if (file.fieldOf(column).isEmpty()) {
                        check.addMarkingColumn(column);
                    }
                    check.faultOfValue(
                            FieldFault.of(file.fieldOf(column), "table.row-marked", name(column), cell(row, column))
                                    .withCode(MARKED)
                                    .withValue(cell(row, column))
                                    .inLine(row.line()));
                }));
        noteLargerQuantity();
    }

    /** It is no fault: a case holds many, and not all goods of a delivery need have codes. */
    private void noteLargerQuantity() {
        IntStream.range(0, file.table().header().size())
                .filter(column -> ColumnHeaderDictionary.QUANTITY
                        .or(ColumnHeaderDictionary.MOVED_QUANTITY)
                        .test(name(column)))
                .forEach(column -> marked(column, Set.of(VoidedRowMark.MANY))
                        .findFirst()
                        .ifPresent(row -> check.noteOnce(
                                LocalisableMessage.of("table.quantity-larger", row.line(), cell(row, column)))));
    }

    void ofOtherRows() {
        Predicate<Integer> skips = column -> file.choices().has(column, ColumnChoices.Answer.SKIP_ROWS);
        unreadColumns().filter(skips).forEach(this::skip);
        if (check.count(RowEffect.SKIP) > 0 && file.rows().findAny().isEmpty()) {
            check.fault(FieldFault.of("", "table.all-skipped"));
        }
        unreadColumns().filter(skips.negate()).forEach(this::ask);
    }

    private void skip(int column) {
        List<FieldRow> rows = marked(column).toList();
        for (FieldRow row : rows) {
            file.skip(row.line());
            check.row(row.line(), RowEffect.SKIP, () -> ImportRowChange.of(name(column) + ": " + cell(row, column)));
        }
        if (!rows.isEmpty()) {
            check.note(LocalisableMessage.of("table.rows-skipped", name(column), rows.size()));
        }
    }

    private void ask(int column) {
        marked(column).filter(row -> !isRejectedByOwnStatus(row)).findFirst().ifPresent(row -> {
            check.markUnclear(column);
            check.offer(column, ColumnChoices.Answer.SKIP_ROWS);
            check.fault(FieldFault.of("", "table.rows-marked", name(column), cell(row, column), row.line())
                    .withCode(ImportFileCheck.UNCLEAR));
        });
    }

    /** The importer deals with such a row. */
    private boolean isRejectedByOwnStatus(FieldRow row) {
        return statusFields()
                .anyMatch(field ->
                        StatusColumnValue.below(file.header(field)).apply(row.text(field)) == StatusColumnValue.BAD);
    }

    private Stream<String> statusFields() {
        return file.fields().stream()
                .filter(field -> field.kind() == CellValueKind.STATUS && file.has(field.id()))
                .map(ImportField::id);
    }

    /** Without those that were left out of this very file together with what they say. */
    private Stream<Integer> unreadColumns() {
        return IntStream.range(0, file.table().header().size())
                .filter(column -> file.fieldOf(column).isEmpty())
                .filter(column -> !file.choices().leftOut().contains(column)
                        || file.choices().answers().containsKey(column))
                .boxed();
    }

    private Stream<FieldRow> marked(int column) {
        Set<VoidedRowMark> asked = new HashSet<>(marks);
        if (file.choices().has(column, ColumnChoices.Answer.LEFT_OUT_BEFORE)) {
            asked.remove(VoidedRowMark.UNKNOWN_STATUS);
        }
        return marked(column, asked);
    }

    private Stream<FieldRow> marked(int column, Set<VoidedRowMark> asked) {
        VoidedCellMatcher cells = new VoidedCellMatcher(file.table(), column, asked, today);
        return cells.isPossible()
                ? file.rows().filter(row -> row.isWhole() && cells.test(ImportTable.cell(row.cells(), column)))
                : Stream.empty();
    }

    private String name(int column) {
        return file.table().name(column);
    }

    private static String cell(FieldRow row, int column) {
        return FieldFault.cut(ImportTable.cell(row.cells(), column));
    }
}
