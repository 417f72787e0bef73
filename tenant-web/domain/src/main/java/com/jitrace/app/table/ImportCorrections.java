package com.jitrace.app.table;

import java.util.ArrayList;
import java.util.List;

/** What a person or program changes in a file after seeing how it was read. */
public record ImportCorrections(ColumnChoices choices, List<Cell> cells) {

    /** @param line as a spreadsheet shows it */
    public record Cell(int line, int column, String value) {}

    public boolean isEmpty() {
        return choices.equals(ColumnChoices.NONE) && cells.isEmpty();
    }

    /** The table with the corrected cells; those outside it are skipped. A corrected row gets the length of the header. */
    public ImportTable of(ImportTable table) {
        List<List<String>> rows = new ArrayList<>(table.rows());
        int width = table.header().size();
        for (Cell cell : cells) {
            int row = table.row(cell.line()) - 1;
            if (row >= 0 && cell.column() >= 0 && cell.column() < width) {
                List<String> changed = new ArrayList<>(SpreadsheetTableLocator.sized(rows.get(row), width));
                changed.set(
                        cell.column(),
                        cell.value().replaceAll("\\p{Cntrl}", " ").strip());
                rows.set(row, changed);
            }
        }
        return table.withRows(rows);
    }
}
