package com.jitrace.app.organisation.listing;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The answer to a {@link ListQuery}. One query has fixed which rows it has, so an export neither repeats nor skips one while the list changes.
 * Their details are read a portion at a time, when they are used; use them outside a transaction.
 *
 * @param total rows that fit, on all pages
 * @param offset rows before the first of these
 * @param sortable the columns by which this list can be sorted
 */
public record ListRows<T>(long total, int offset, Set<String> sortable, List<Supplier<List<T>>> portions) {
    private static final int PORTION_ROWS_MAX = 500;

    /** The wanted page of rows that are already searched and sorted. */
    public static <T> ListRows<T> of(List<T> all, ListQuery query, Set<String> sortable) {
        int offset = query.offset(all.size());
        return new ListRows<>(
                all.size(),
                offset,
                sortable,
                split(all.subList(offset, Math.min(all.size(), offset + query.rowsMax()))));
    }

    public static <T> ListRows<T> of(List<T> all, ListQuery query) {
        return of(all, query, Set.of());
    }

    /** The same for rows of several databases, which come newest first and can be sorted by the column "when". */
    public static <T> ListRows<T> byTime(List<T> newestFirst, ListQuery query) {
        return of(
                query.sort().equals("when") && !query.descending() ? newestFirst.reversed() : newestFirst,
                query,
                Set.of("when"));
    }

    static <T> List<Supplier<List<T>>> split(List<T> rows) {
        return IntStream.iterate(0, from -> from < rows.size(), from -> from + PORTION_ROWS_MAX)
                .<Supplier<List<T>>>mapToObj(
                        from -> () -> rows.subList(from, Math.min(rows.size(), from + PORTION_ROWS_MAX)))
                .toList();
    }

    /** Replaces each portion, for example ids by their rows. */
    public <R> ListRows<R> load(Function<List<T>, List<R>> details) {
        return new ListRows<>(
                total,
                offset,
                sortable,
                portions.stream()
                        .<Supplier<List<R>>>map(portion -> () -> details.apply(portion.get()))
                        .toList());
    }

    public <R> ListRows<R> map(Function<T, R> other) {
        return load(portion -> portion.stream().map(other).toList());
    }

    /** Reads all portions, at each call. */
    public List<T> rows() {
        return portions.stream().flatMap(portion -> portion.get().stream()).toList();
    }
}
