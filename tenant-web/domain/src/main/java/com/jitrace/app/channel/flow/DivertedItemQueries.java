package com.jitrace.app.channel.flow;

import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.consumer.scananalysis.CheckConcern;
import com.jitrace.app.consumer.scananalysis.CheckSightingRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import org.hibernate.Session;

/**
 * Says which items count as diverted, in the caller's transaction on the brand's database: those that were checked or sold outside the territory of a
 * partner that is suspected of diversion. The presents of other partners' buyers do not count. Each source has one voice, as in the ranking.
 */
@Dependent
public class DivertedItemQueries {
    private static final int SUSPECTED_FROM_TRIPS_ABROAD = 2;

    /** @param month in UTC, of the items' first sighting in the period */
    public record DivertedItems(String party, String productId, YearMonth month, long items) {}

    private final Session session;

    @Inject
    DivertedItemQueries(Session session) {
        this.session = session;
    }

    /** By partner, product and month, for the days from {@code first} to {@code last} (UTC). */
    public List<DivertedItems> byMonth(LocalDate first, LocalDate last) {
        Sql outside = Sql.of(
                "concern = ? AND epoch_day BETWEEN ? AND ?",
                CheckConcern.OUTSIDE.name(),
                first.toEpochDay(),
                last.toEpochDay());
        List<String> suspects = Sql.of(
                        "SELECT holder FROM item_sighting FORCE INDEX (item_sighting_city) WHERE ? GROUP BY holder HAVING ?",
                        outside,
                        isSuspected(session, first.toEpochDay()))
                .texts(session);
        return Sql.of(
                        "SELECT holder, product_id, LEFT(FROM_DAYS(epoch_day + TO_DAYS('1970-01-01')), 7) AS sighted_in, "
                                + CheckSightingRepository.VOICES
                                + " AS items FROM item_sighting s WHERE ? AND holder IN (?)"
                                + " AND NOT EXISTS (SELECT 1 FROM item_sighting e WHERE e.ref = s.ref AND e.item_index = s.item_index"
                                + " AND e.holder = s.holder AND e.concern = s.concern AND e.epoch_day >= ? AND e.epoch_day < s.epoch_day)"
                                + " GROUP BY 1, 2, 3 ORDER BY 3, 1, 2",
                        outside,
                        suspects,
                        first.toEpochDay())
                .list(
                        session,
                        row -> new DivertedItems(
                                row.getString("holder"),
                                row.getString("product_id"),
                                YearMonth.parse(row.getString("sighted_in")),
                                row.getLong("items")));
    }

    /**
     * The condition for a partner's group of sightings outside its territory. One source alone accuses nobody. Presents leave each city, so goods within
     * the country count only when they have raised an alert.
     */
    static Sql isSuspected(Session session, long firstDay) {
        List<String> accused = AlertRepository.accusedPartners(
                        List.of(AlertKind.DIVERSION, AlertKind.SOLD_OUTSIDE_TERRITORY),
                        Duration.ofDays(firstDay).toMillis())
                .texts(session);
        return Sql.of(
                "NOT " + CheckSightingRepository.OF_ONE_SOURCE + " AND (COUNT(DISTINCT IF(abroad, "
                        + CheckSightingRepository.CASE_OR_ITEM + ", NULL)) >= ? OR holder IN (?))",
                SUSPECTED_FROM_TRIPS_ABROAD,
                accused);
    }
}
