package com.jitrace.app.table;

import com.jitrace.app.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a person changed in a table on the page that shows how it was read.
 *
 * @param headers the new header by column; "" leaves the column out
 */
public record Corrections(Map<Integer, String> headers, List<Cell> cells) {
    /** @param line as a spreadsheet shows it */
    public record Cell(int line, int column, String value) {}

    public boolean isEmpty() {
        return headers.isEmpty() && cells.isEmpty();
    }

    /** The corrected table, with a note for each column that has another meaning now. Places outside the table are passed over. */
    public Table of(Table table) {
        List<String> header = new ArrayList<>(table.header());
        List<Sentence> notes = new ArrayList<>(table.notes());
        for (int column = 0; column < header.size(); column++) {
            String chosen = plain(headers.getOrDefault(column, header.get(column)));
            if (headers.containsKey(column) && !chosen.equals(header.set(column, chosen))) {
                notes.add(
                        Sentence.of(chosen.isEmpty() ? "table.left-out" : "table.read-as", table.name(column), chosen));
            }
        }
        List<List<String>> rows = new ArrayList<>(table.rows());
        for (Cell cell : cells) {
            int row = table.lines().indexOf(cell.line());
            if (row >= 0 && cell.column() >= 0 && cell.column() < rows.get(row).size()) {
                List<String> changed = new ArrayList<>(rows.get(row));
                changed.set(cell.column(), plain(cell.value()));
                rows.set(row, changed);
            }
        }
        return new Table(header, rows, table.lines(), notes);
    }

    private static String plain(String typed) {
        return typed.replaceAll("\\p{Cntrl}", " ").strip();
    }
}
