package com.jitrace.app.table;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.dhatim.fastexcel.reader.CellRangeAddress;

/** Gives each row the values of the merged cells that reach into it from above. A workbook stores such a value in the first cell only. */
final class MergedCells {
    private record Reaching(String text, int lastLine) {}

    private final Map<Integer, List<CellRangeAddress>> byFirstLine;
    private final Map<Integer, Reaching> byColumn = new HashMap<>();

    MergedCells(List<CellRangeAddress> ranges) {
        byFirstLine = ranges.stream().collect(Collectors.groupingBy(range -> range.getFirstRow() + 1));
    }

    /**
     * The merged values for a row, by column. Takes the rows in their order, hidden ones too.
     *
     * @param own the row's own cells; a row without any value is the lower part of the row above it, and gets none
     */
    Map<Integer, String> fromAbove(int line, List<String> own) {
        byColumn.values().removeIf(cell -> cell.lastLine() < line);
        Map<Integer, String> texts = new TreeMap<>();
        if (!own.stream().allMatch(String::isBlank)) {
            byColumn.forEach((column, cell) -> texts.put(column, cell.text()));
        }
        for (CellRangeAddress range : byFirstLine.getOrDefault(line, List.of())) {
            String text = ImportTable.cell(own, range.getFirstColumn());
            if (!text.isBlank()) {
                byColumn.put(range.getFirstColumn(), new Reaching(text, range.getLastRow() + 1));
            }
        }
        return texts;
    }
}
