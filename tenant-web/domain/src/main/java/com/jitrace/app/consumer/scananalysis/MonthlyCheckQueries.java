package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.YearMonth;
import java.util.List;
import org.hibernate.Session;

/** Counts a month's checks and checked items. */
@Dependent
public class MonthlyCheckQueries {

    private final Session session;

    @Inject
    MonthlyCheckQueries(Session session) {
        this.session = session;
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
