package com.jitrace.app.organisation.tenancy;

import java.util.List;
import java.util.function.Function;
import org.hibernate.Session;

/**
 * One page of a list.
 *
 * @param number from 1
 * @param total rows of the whole list; counting stops after {@link #COUNTED_ROWS_MAX}
 */
public record PagedRows<T>(List<T> rows, int number, long total) {
    public static final int ROWS_MAX = 50;

    /** Later rows are reached by a filter or another order. */
    public static final int COUNTED_ROWS_MAX = 10_000;

    /** A page of the rows in {@code source}, which is everything between FROM and ORDER BY; the nearest one if the wanted page does not exist. */
    public static <T> PagedRows<T> read(Session session, Sql source, int wanted, Function<Sql, List<T>> limited) {
        long total = Sql.of("SELECT COUNT(*) FROM (SELECT 1 FROM ? LIMIT ?) counted", source, COUNTED_ROWS_MAX + 1)
                .number(session);
        int number = Math.clamp(wanted, 1, pages(total));
        return new PagedRows<>(
                limited.apply(Sql.of("LIMIT ? OFFSET ?", ROWS_MAX, (number - 1) * ROWS_MAX)), number, total);
    }

    private static int pages(long total) {
        return (int) Math.max(1, Math.ceilDiv(Math.min(total, COUNTED_ROWS_MAX), ROWS_MAX));
    }

    public int pages() {
        return pages(total);
    }

    public int first() {
        return (number - 1) * ROWS_MAX + 1;
    }

    public int last() {
        return first() + rows.size() - 1;
    }

    public boolean isCut() {
        return total > COUNTED_ROWS_MAX;
    }
}
