package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.LongStream;
import org.hibernate.Session;

/** Counts a month's checks and checked items. */
@Dependent
public class MonthlyCheckQueries {

    private final Session session;

    @Inject
    MonthlyCheckQueries(Session session) {
        this.session = session;
    }

    /**
     * The rows {@code own_day, ref, item_index, place, checks} of these days since 1970, and of some beside them. Days are those of UTC, except that a
     * check has the month in which it was made in the brand's zone.
     */
    public static Sql byOwnDay(long first, long last) {
        return Sql.of(
                """
                SELECT epoch_day AS own_day, ref, item_index, place, checks - in_other_month AS checks FROM item_check_day
                WHERE epoch_day BETWEEN ? AND ? AND checks > in_other_month
                UNION ALL SELECT epoch_day + IF(DAYOFMONTH(DATE '1970-01-01' + INTERVAL epoch_day DAY) = 1, -1, 1), ref, item_index, place, in_other_month
                FROM item_check_day WHERE epoch_day IN (?) AND in_other_month > 0""",
                first,
                last + 1,
                LongStream.rangeClosed(first - 1, last + 1)
                        .filter(day -> LocalDate.ofEpochDay(day).getDayOfMonth() == 1
                                || LocalDate.ofEpochDay(day + 1).getDayOfMonth() == 1)
                        .boxed()
                        .toList());
    }

    /** The name is a country, or "", for checks without a region. */
    public List<MonthlyCheckCount> byRegion(YearMonth month) {
        return read(month, "item_check_day", "place");
    }

    /** Without the cities that are regions themselves. */
    public List<MonthlyCheckCount> byCity(YearMonth month) {
        return read(month, "item_check_city", "division");
    }

    private List<MonthlyCheckCount> read(YearMonth month, String table, String name) {
        long first = month.atDay(1).toEpochDay();
        long last = month.atEndOfMonth().toEpochDay();
        Sql checks = Sql.of("IF(epoch_day BETWEEN ? AND ?, checks - in_other_month, in_other_month)", first, last);
        return Sql.of(
                        "SELECT " + name
                                + " AS name, SUM(?) AS month_checks, COUNT(DISTINCT ref, item_index) AS items FROM "
                                + table + " WHERE epoch_day BETWEEN ? AND ? AND ? > 0 GROUP BY 1",
                        checks,
                        first - 1,
                        last + 1,
                        checks)
                .list(
                        session,
                        row -> new MonthlyCheckCount(
                                row.getString("name"), row.getLong("month_checks"), row.getLong("items")));
    }
}
