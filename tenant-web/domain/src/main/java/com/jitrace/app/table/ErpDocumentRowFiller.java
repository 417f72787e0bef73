package com.jitrace.app.table;

import com.jitrace.app.text.LocalisableMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** An ERP's list of documents can have the number, day, customer and status of each document only in its first row. */
final class ErpDocumentRowFiller {
    /** A file in JiTrace's own words can leave out the despatch of some rows. */
    private static final Predicate<String> NUMBER = ColumnHeaderDictionary.DOCUMENT_NUMBER
            .or(ColumnHeaderDictionary.DESPATCH)
            .and(ImportField.spelled("despatch").negate());

    /** The rows of one document can be about different goods. */
    private static final Predicate<String> OF_GOODS = ColumnHeaderDictionary.LOT
            .or(ColumnHeaderDictionary.HEAT)
            .or(ColumnHeaderDictionary.MADE)
            .or(ColumnHeaderDictionary.EXPIRES)
            .or(ColumnHeaderDictionary.BEST_BEFORE)
            .or(ColumnHeaderDictionary.GTIN)
            .or(ColumnHeaderDictionary.SKU)
            .or(ColumnHeaderDictionary.ARTICLE_NUMBER)
            .or(header -> ColumnHeaderDictionary.kindOf(header) == CellValueKind.CODE
                    || ColumnHeaderDictionary.kindOf(header) == CellValueKind.AMOUNT);

    private ErpDocumentRowFiller() {}

    /** Repeats those cells in the document's other rows. Any other table stays as it is. */
    static ImportTable repeat(ImportTable table) {
        for (int number = 0; number < table.header().size(); number++) {
            List<Integer> columns = NUMBER.test(table.header().get(number)) ? headColumns(table, number) : List.of();
            if (!columns.isEmpty()) {
                return table.withRows(filled(table, number, columns))
                        .with(LocalisableMessage.of(
                                "table.document-heads",
                                columns.stream().map(table::name).collect(Collectors.joining(", "))));
            }
        }
        return table;
    }

    /** Empty unless each number stands once, and one more column has values in just the rows that have a number. */
    private static List<Integer> headColumns(ImportTable table, int number) {
        Map<Boolean, List<List<String>>> rows = table.rows().stream()
                .collect(Collectors.partitioningBy(
                        row -> ImportTable.cell(row, number).isEmpty()));
        List<List<String>> heads = rows.getOrDefault(false, List.of());
        List<List<String>> others = rows.getOrDefault(true, List.of());
        if (others.isEmpty()
                || ImportTable.cell(table.rows().getFirst(), number).isEmpty()
                || heads.stream()
                                .map(row -> ImportTable.cell(row, number))
                                .distinct()
                                .count()
                        < heads.size()) {
            return List.of();
        }
        List<Integer> columns = IntStream.range(0, table.header().size())
                .filter(column -> !OF_GOODS.test(table.header().get(column)))
                .filter(column -> values(heads, column) > 0 && values(others, column) == 0)
                .boxed()
                .toList();
        return columns.stream().anyMatch(column -> column != number && values(heads, column) == heads.size())
                ? columns
                : List.of();
    }

    private static long values(List<List<String>> rows, int column) {
        return rows.stream()
                .filter(row -> !ImportTable.cell(row, column).isEmpty())
                .count();
    }

    private static List<List<String>> filled(ImportTable table, int number, List<Integer> columns) {
        List<List<String>> rows = new ArrayList<>();
        List<String> head = List.of();
        for (List<String> row : table.rows()) {
            head = ImportTable.cell(row, number).isEmpty() ? head : row;
            List<String> cells = new ArrayList<>(row);
            for (int column : columns) {
                if (column < cells.size()) {
                    cells.set(column, ImportTable.cell(head, column));
                }
            }
            rows.add(SpreadsheetTableLocator.compact(cells, rows));
        }
        return rows;
    }
}
