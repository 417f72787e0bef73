package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** Sums up the checks whose city is known, in the caller's transaction on the brand's database. The sums by region include them. */
@Dependent
public class CityCheckQueries {
    /** @param epochDay days since 1970, UTC */
    public record CityDay(long epochDay, String place, String division, int checks) {}

    private final Session session;

    @Inject
    CityCheckQueries(Session session) {
        this.session = session;
    }

    /** @param condition on {@code epoch_day}, {@code product_id} and {@code place} */
    public Map<String, Long> byCity(Sql condition) {
        return Sql.of(
                        "SELECT division, SUM(checks) FROM item_check_city FORCE INDEX (item_check_city_day) WHERE ? GROUP BY division",
                        condition)
                .sums(session);
    }

    /**
     * The newest days first.
     *
     * @param items a query with the columns {@code ref, first_index, last_index}, whose rows may overlap
     */
    public List<CityDay> byDay(Sql items, int rowsMax) {
        return Sql.of(
                        "SELECT epoch_day, place, division, SUM(checks) AS checks FROM (SELECT DISTINCT c.* FROM (?) s JOIN item_check_city c"
                                + " ON c.ref = s.ref AND c.item_index BETWEEN s.first_index AND s.last_index) c"
                                + " GROUP BY epoch_day, place, division ORDER BY epoch_day DESC, 4 DESC, division LIMIT ?",
                        items,
                        rowsMax)
                .list(session, CityDay.class);
    }
}
