package com.jitrace.app.table;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.dhatim.fastexcel.reader.CellRangeAddress;
import org.dhatim.fastexcel.reader.Sheet;

/** What a workbook says about its sheets and the library does not tell. It is noted while the workbook is copied. */
final class WorkbookSheetMetadata {
    private final Map<String, String> partsById = new HashMap<>();
    private final Map<String, List<CellRangeAddress>> mergedByPart = new HashMap<>();
    private final RegionalCellFormats regionalFormats = new RegionalCellFormats();
    private boolean computedOnOpening;

    void noteRelationship(String inPart, String id, String target) {
        if (fileName(inPart).startsWith("workbook")) {
            partsById.put(id, fileName(target));
        }
    }

    /** @param range like B2:B5 */
    void noteMerged(String part, String range) {
        mergedByPart.computeIfAbsent(fileName(part), name -> new ArrayList<>()).add(CellRangeAddress.valueOf(range));
    }

    void noteComputedOnOpening() {
        computedOnOpening = true;
    }

    /** Programs that cannot compute formulas ask for this, and store 0 as each result. */
    boolean isComputedOnOpening() {
        return computedOnOpening;
    }

    RegionalCellFormats regionalFormats() {
        return regionalFormats;
    }

    MergedCells merged(Sheet sheet) {
        return new MergedCells(mergedByPart.getOrDefault(partsById.getOrDefault(sheet.getId(), ""), List.of()));
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
    }
}
