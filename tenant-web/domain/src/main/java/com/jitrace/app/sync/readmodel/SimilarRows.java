package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Inserts rows of which many differ only in a few numbers, like those of a sale of scattered items. Their common values are sent once, and the numbers
 * as one JSON array, because binding and parsing every value of every row costs nearly as much as storing it.
 */
public final class SimilarRows {
    /** Fewer rows are not worth a statement of their own. */
    public static final int SIMILAR_ROWS_MIN = 16;

    public static final int ROWS_PER_INSERT_MAX = 2_000;

    private final Map<List<?>, List<List<Number>>> numbersByCommon = new LinkedHashMap<>();

    private final ItemQueries itemQueries;

    SimilarRows(ItemQueries itemQueries) {
        this.itemQueries = itemQueries;
    }

    /** The row's columns are those of the common values, and then those of the whole numbers. */
    public void add(List<?> common, List<Number> numbers) {
        numbersByCommon.computeIfAbsent(common, first -> new ArrayList<>()).add(numbers);
    }

    /** Like {@link Sql#insert}, but in any order. */
    public void insert(String before, String after) {
        List<List<?>> others = new ArrayList<>();
        numbersByCommon.forEach((common, rows) -> {
            if (rows.size() < SIMILAR_ROWS_MIN) {
                rows.forEach(numbers -> others.add(
                        Stream.concat(common.stream(), numbers.stream()).toList()));
                return;
            }
            for (int from = 0; from < rows.size(); from += ROWS_PER_INSERT_MAX) {
                List<List<Number>> some = rows.subList(from, Math.min(rows.size(), from + ROWS_PER_INSERT_MAX));
                itemQueries.insertSimilar(before, after, common, some);
            }
        });
        itemQueries.insertOthers(before, others, after);
    }
}
