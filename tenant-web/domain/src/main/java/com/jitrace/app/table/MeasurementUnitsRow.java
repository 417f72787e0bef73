package com.jitrace.app.table;

import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.NumberParser;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The row below the header in which a report of measurements names its units. */
public final class MeasurementUnitsRow {
    private static final Pattern UNIT = Pattern.compile("[\\[(（]?([\\p{L}%°][^\\[\\]()（）]{0,11})[])）]?");
    private static final Pattern WITH_BRACKETS = Pattern.compile(".*[\\[(（/]([^\\[(（]+?)[])）]?");

    private MeasurementUnitsRow() {}

    /** Moves the units into the header, as in {@code length [mm]}. A table without such a row stays as it is. */
    public static ImportTable intoHeader(ImportTable table) {
        if (table.rows().size() < 2
                || table.rows().getFirst().size() > table.header().size()) {
            return table;
        }
        List<String> header = new ArrayList<>(table.header());
        boolean hasUnit = false;
        for (int column = 0; column < header.size(); column++) {
            String cell = ImportTable.cell(table.rows().getFirst(), column);
            if (NonDataRowDetector.isFiller(cell) || ColumnHeaderDictionary.MEASURE.test(cell)) {
                continue;
            }
            Matcher unit = UNIT.matcher(cell);
            Matcher named = WITH_BRACKETS.matcher(header.get(column));
            if (!unit.matches()
                    || !isMeasured(table, column)
                    || (named.matches() && !named.group(1).equals(unit.group(1)))) {
                return table;
            }
            header.set(column, header.get(column) + (named.matches() ? "" : " [" + unit.group(1) + "]"));
            hasUnit = true;
        }
        int size = table.rows().size();
        return hasUnit
                ? new ImportTable(
                                header,
                                table.rows().subList(1, size),
                                table.lines().subList(1, size),
                                table.notes())
                        .with(LocalisableMessage.of("table.units-row", table.line(1)))
                : table;
    }

    /** A word below a known header, such as that of serials, is a value. */
    private static boolean isMeasured(ImportTable table, int column) {
        return !ColumnHeaderDictionary.isKnown(table.header().get(column))
                && table.cells(column)
                        .anyMatch(cell -> !NumberParser.meanings(cell).isEmpty());
    }
}
