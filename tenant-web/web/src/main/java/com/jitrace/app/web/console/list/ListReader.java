package com.jitrace.app.web.console.list;

import com.ibm.icu.text.Collator;
import com.ibm.icu.text.RuleBasedCollator;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.table.SpreadsheetOutputFormat;
import jakarta.el.ELContext;
import java.io.IOException;
import java.io.OutputStream;
import java.time.ZoneId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a list for the screen and for its exports alike. It needs no request.
 *
 * @param source a {@link DatabasePagedListSource}, or a collection, which is searched and sorted here by the columns' values
 */
record ListReader(ELContext context, Object source, List<ColumnValue> columns, Locale locale, ZoneId zone) {
    ListRows<?> read(ListQuery query) {
        if (source instanceof DatabasePagedListSource<?> stored) {
            return stored.read(query);
        }
        SearchWords wanted = SearchWords.of(query.text());
        List<?> rows = ((Collection<?>) source)
                .stream()
                        .filter(row -> query.text().isEmpty() || wanted.areIn(words(row)))
                        .toList();
        for (ColumnValue column : columns) {
            if (column.name().equals(query.sort())) {
                rows = sorted(rows, column, query.descending());
            }
        }
        return ListRows.of(rows, query, columns.stream().map(ColumnValue::name).collect(Collectors.toSet()));
    }

    private String words(Object row) {
        return columns.stream()
                .filter(column -> column.type() == ColumnValue.Type.TEXT)
                .map(column -> column.of(context, row).toString())
                .collect(Collectors.joining(" "));
    }

    private List<?> sorted(List<?> rows, ColumnValue column, boolean descending) {
        if (column.type() != ColumnValue.Type.TEXT) {
            return byKey(
                    rows,
                    row -> column.of(context, row) instanceof Number number
                            ? number.doubleValue()
                            : Double.NEGATIVE_INFINITY,
                    descending);
        }
        RuleBasedCollator alphabet = (RuleBasedCollator) Collator.getInstance(locale);
        alphabet.setNumericCollation(true);
        return byKey(
                rows, row -> alphabet.getCollationKey(column.of(context, row).toString()), descending);
    }

    /** Evaluates each row's key once. */
    private static <K extends Comparable<K>> List<?> byKey(List<?> rows, Function<Object, K> key, boolean descending) {
        Comparator<K> order = descending ? Comparator.reverseOrder() : Comparator.naturalOrder();
        return rows.stream()
                .map(row -> Map.<K, Object>entry(key.apply(row), row))
                .sorted(Map.Entry.comparingByKey(order))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Writes the named columns of these rows. */
    void export(OutputStream out, SpreadsheetOutputFormat format, List<String> names, Stream<?> rows)
            throws IOException {
        List<ColumnValue> wanted =
                columns.stream().filter(column -> names.contains(column.name())).toList();
        format.write(
                out,
                "JiTrace",
                wanted.stream().map(ColumnValue::title).toList(),
                rows.map(row -> wanted.stream()
                                .map(column -> column.plain(context, row, zone))
                                .toList())
                        .iterator());
    }
}
