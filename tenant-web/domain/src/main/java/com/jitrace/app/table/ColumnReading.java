package com.jitrace.app.table;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * How one column of a table was read.
 *
 * @param meaning the header that says the same in our words; "" when the column is not used
 * @param first its cells in the first rows
 */
public record ColumnReading(int index, String name, String meaning, List<String> first) {
    private static final int ROWS_MAX = 3;
    private static final int CELL_CHARACTERS_MAX = 40;

    /** The columns that have a header or values. */
    public static List<ColumnReading> of(Table table, UnaryOperator<String> meaningOfHeader) {
        return IntStream.range(0, table.header().size())
                .filter(column -> !table.header().get(column).isEmpty() || table.hasValues(column))
                .mapToObj(column -> new ColumnReading(
                        column,
                        table.name(column),
                        meaningOfHeader.apply(table.header().get(column)),
                        table.rows().stream()
                                .limit(ROWS_MAX)
                                .map(row -> cut(Table.cell(row, column)))
                                .toList()))
                .toList();
    }

    private static String cut(String cell) {
        return cell.length() > CELL_CHARACTERS_MAX ? cell.substring(0, CELL_CHARACTERS_MAX) + "…" : cell;
    }
}
