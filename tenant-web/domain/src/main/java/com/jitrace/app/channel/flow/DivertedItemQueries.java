package com.jitrace.app.channel.flow;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.consumer.scananalysis.CheckConcern;
import com.jitrace.app.consumer.scananalysis.CheckSightingRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import org.hibernate.Session;

/**
 * Says which items count as diverted, in the caller's transaction on the brand's database: those that were checked or sold outside the territory of a
 * partner that is suspected of diversion. The presents of other partners' buyers do not count.
 */
@Dependent
public class DivertedItemQueries {
    private static final int SUSPECTED_FROM_TRIPS_ABROAD = 2;

    private final Session session;

    @Inject
    DivertedItemQueries(Session session) {
        this.session = session;
    }

    /**
     * The rows {@code ref, holder, product_id, first_day, place} of the diverted items, each with the day (UTC) and region of its first sighting outside.
     * Suspicion rests on the year up to this day, so that a month has the same figure alone and in a chart.
     */
    public Sql items(long lastDay) {
        long firstDay = lastDay - ChannelMapFilter.DAYS_MAX + 1;
        List<String> suspects = Sql.of(
                        "SELECT holder FROM item_sighting FORCE INDEX (item_sighting_city) WHERE concern = ? AND epoch_day BETWEEN ? AND ? GROUP BY holder HAVING ?",
                        CheckConcern.OUTSIDE.name(),
                        firstDay,
                        lastDay,
                        isSuspected(session, firstDay))
                .texts(session);
        return Sql.of(
                "SELECT ref, holder, product_id, MIN(epoch_day) AS first_day, SUBSTRING(MIN(CONCAT(epoch_day + 1000000, place)), 8) AS place FROM item_sighting"
                        + " WHERE concern = ? AND holder IN (?) GROUP BY ref, item_index, holder, product_id",
                CheckConcern.OUTSIDE.name(),
                suspects);
    }

    /**
     * The condition for a partner's group of sightings outside its territory. One source alone accuses nobody. Presents leave each city, so goods within
     * the country count only when they have raised an alert.
     */
    static Sql isSuspected(Session session, long firstDay) {
        List<String> accused = accusedPartners(
                        List.of(AlertKind.DIVERSION, AlertKind.SOLD_OUTSIDE_TERRITORY),
                        Duration.ofDays(firstDay).toMillis())
                .texts(session);
        return Sql.of(
                "NOT " + CheckSightingRepository.OF_ONE_SOURCE + " AND (COUNT(DISTINCT IF(abroad, "
                        + CheckSightingRepository.CASE_OR_ITEM + ", NULL)) >= ? OR holder IN (?))",
                SUSPECTED_FROM_TRIPS_ABROAD,
                accused);
    }

    /** A query for the partners that an alert of this kind names, if it is open or was changed since this time and not dismissed. */
    private static Sql accusedPartners(List<AlertKind> kinds, long since) {
        return Sql.of(
                "SELECT DISTINCT partner FROM alert WHERE kind IN (?) AND partner <> '' AND (closed_as = 0 OR changed_at >= ? AND decision NOT IN (?))",
                kinds.stream().map(AlertKind::name).toList(),
                since,
                List.of(Alert.ENDED, "EXPLAINED"));
    }
}
