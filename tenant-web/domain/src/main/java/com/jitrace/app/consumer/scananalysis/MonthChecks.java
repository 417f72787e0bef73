package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.tenancy.Sql;
import java.time.YearMonth;
import java.util.List;
import org.hibernate.Session;

/**
 * The checks of one batch or place in a month of the brand's time zone.
 *
 * @param items how many different items were checked
 */
public record MonthChecks(String name, long checks, long items) {
    public static List<MonthChecks> byBatch(Session session, YearMonth month) {
        return read(session, month, "item_check_day", "ref");
    }

    /** The name is "" for checks without a place. */
    public static List<MonthChecks> byCountry(Session session, YearMonth month) {
        return read(session, month, "item_check_day", "LEFT(place, 2)");
    }

    /** The name is a country, or "", for checks without a region. */
    public static List<MonthChecks> byRegion(Session session, YearMonth month) {
        return read(session, month, "item_check_day", "place");
    }

    /** Without the cities that are regions themselves. */
    public static List<MonthChecks> byCity(Session session, YearMonth month) {
        return read(session, month, "item_check_city", "division");
    }

    private static List<MonthChecks> read(Session session, YearMonth month, String table, String name) {
        long first = month.atDay(1).toEpochDay();
        long last = month.atEndOfMonth().toEpochDay();
        Sql checks = Sql.of("IF(epoch_day BETWEEN ? AND ?, checks - in_other_month, in_other_month)", first, last);
        return Sql.of(
                        "SELECT " + name + ", SUM(?), COUNT(DISTINCT ref, item_index) FROM " + table
                                + " WHERE epoch_day BETWEEN ? AND ? AND ? > 0 GROUP BY 1",
                        checks,
                        first - 1,
                        last + 1,
                        checks)
                .list(session, row -> new MonthChecks(row.getString(1), row.getLong(2), row.getLong(3)));
    }
}
