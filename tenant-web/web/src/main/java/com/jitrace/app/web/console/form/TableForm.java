package com.jitrace.app.web.console.form;

import com.jitrace.app.table.ColumnReading;
import com.jitrace.app.table.Corrections;
import com.jitrace.app.web.console.layout.Here;
import jakarta.faces.model.SelectItem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The form in which a person says which column is what and corrects cells (table-form.xhtml).
 *
 * @param meanings those that a column can have
 */
public record TableForm(
        List<String> notes, List<ColumnReading> columns, List<SelectItem> meanings, List<FaultyCell> faults) {
    public static final TableForm NONE = new TableForm(List.of(), List.of(), List.of(), List.of());

    /** Most faults on a page; the next ones follow when these are corrected. */
    public static final int FAULTS_MAX = 100;

    /** Stands for "" in the page, because Faces writes no empty attribute. */
    private static final String NOT_USED = "-";

    private static final int TYPED_CHARACTERS_MAX = 2_000;

    /**
     * @param line as a spreadsheet shows it; 0 for the whole file
     * @param column -1 when the fault is in no single cell
     */
    public record FaultyCell(int line, int column, String subject, String value, String advice) {
        /** The name of its field, or "". */
        public String input() {
            return line > 0 && column >= 0 ? "cell-" + line + "-" + column : "";
        }
    }

    /**
     * The present meaning first, so that it is the chosen one.
     *
     * @param unknown the label for a column that is a fault as a whole
     */
    public List<SelectItem> choices(ColumnReading column, String unknown) {
        boolean faulty = faults.stream().anyMatch(fault -> fault.line() == 0 && fault.column() == column.index());
        Predicate<SelectItem> present = one -> column.meaning().equals(one.getValue());
        return Stream.concat(
                        Stream.of(meanings.stream()
                                .filter(present)
                                .findFirst()
                                .orElseGet(
                                        () -> new SelectItem(column.meaning(), faulty ? unknown : column.meaning()))),
                        meanings.stream().filter(present.negate()))
                .toList();
    }

    public String sample(ColumnReading column) {
        return String.join(" · ", column.first());
    }

    /** What was changed in the form that came with this request. */
    public Corrections sent(Here here) {
        Map<Integer, String> headers = new HashMap<>();
        columns.forEach(column -> typed(here, "column-" + column.index())
                .map(chosen -> chosen.equals(NOT_USED) ? "" : chosen)
                .filter(chosen -> !chosen.equals(column.meaning()))
                .forEach(chosen -> headers.put(column.index(), chosen)));
        return new Corrections(
                headers,
                faults.stream()
                        .flatMap(fault -> typed(here, fault.input())
                                .filter(value -> !value.isBlank())
                                .map(value -> new Corrections.Cell(fault.line(), fault.column(), value)))
                        .toList());
    }

    private static Stream<String> typed(Here here, String field) {
        return here.texts(field).stream().filter(value -> value.length() <= TYPED_CHARACTERS_MAX);
    }
}
