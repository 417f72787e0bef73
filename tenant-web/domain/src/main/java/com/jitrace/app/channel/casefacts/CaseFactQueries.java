package com.jitrace.app.channel.casefacts;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.consumer.scananalysis.CityCheckQueries;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.governance.territory.TerritoryQueries;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemHistoryQueries;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * The facts of an alert as they are at this time, in the caller's transaction on the brand's database. The items and checks of a
 * decided case are those of its decision.
 *
 * @param now milliseconds since 1970
 */
public record CaseFactQueries(
        AlertItemRangeQueries alertRangeQueries,

        AlertItemShipmentQueries itemLineQueries,
        CityCheckQueries cityCheckQueries,
        TerritoryQueries territoryQueries,
        ItemHistoryQueries itemHistoryQueries,
        DecidedCaseRepository decidedCaseRepository,
        Session session,
        Alert alert,
        long now) {
    /** Most stretches of neighbouring items that a case lists. */
    public static final int STRETCHES_MAX = 10_000;

    /** Most pairs of day and place; the newest are kept. */
    public static final int CHECK_ROWS_MAX = 2_000;

    private static final int STEPS_MAX = 50;

    /**
     * An entry about one item.
     *
     * @param author a name, or "" for an owner
     * @param receiver a name, or ""
     * @param region ISO 3166-2, or ""
     */
    public record WayStep(long at, String act, String author, String receiver, String region) {
        public String in(Texts text) {
            return Stream.of(
                            receiver.isEmpty() ? author : author + " → " + receiver,
                            Regions.name(region, text.language()))
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining(" · "));
        }
    }

    public AlertCaseItems items() {
        if (decidedCaseRepository.isKept(alert)) {
            return decidedCaseRepository.items(alert);
        }
        List<AlertItemShipmentQueries.Stretch> stretches = Sql.of(
                        "SELECT * FROM (?) s ORDER BY ref, first_index LIMIT ?", stretches(), STRETCHES_MAX + 1)
                .list(
                        session,
                        row -> new AlertItemShipmentQueries.Stretch(
                                row.getString("ref"),
                                row.getInt("first_index"),
                                row.getInt("last_index"),
                                CheckPlace.read(row.getString("places")),
                                row.getString("holder")));
        return new AlertCaseItems(
                itemLineQueries.of(
                        stretches.stream().limit(STRETCHES_MAX).toList(),
                        alert.finding().partner()),
                stretches.size() > STRETCHES_MAX);
    }

    /** All checks of the alert's items, newest first. */
    public List<DailyCheckCount> checks() {
        return decidedCaseRepository.isKept(alert)
                ? decidedCaseRepository.checks(alert)
                : checks(cityCheckQueries, session, stretches());
    }

    private static List<DailyCheckCount> checks(CityCheckQueries cityCheckQueries, Session session, Sql items) {
        return DailyCheckCount.withCities(checksByRegion(session, items), cityCheckQueries.byDay(items, CHECK_ROWS_MAX))
                .limit(CHECK_ROWS_MAX)
                .toList();
    }

    private static List<DailyCheckCount> checksByRegion(Session session, Sql items) {
        Sql rows = Sql.of(
                "(SELECT DISTINCT d.* FROM (?) s JOIN item_check_day d ON d.ref = s.ref AND d.item_index BETWEEN s.first_index AND s.last_index) c",
                items);
        return Sql.of(
                        "SELECT epoch_day, place, guessed, SUM(checks) AS total FROM ? GROUP BY epoch_day, place, guessed HAVING total > 0"
                                + " ORDER BY epoch_day DESC, total DESC, place, guessed LIMIT ?",
                        rows,
                        CHECK_ROWS_MAX)
                .list(
                        session,
                        row -> new DailyCheckCount(
                                LocalDate.ofEpochDay(row.getLong("epoch_day")),
                                new CheckPlace(row.getString("place"), row.getBoolean("guessed")),
                                row.getInt("total")));
    }

    /** The condition for the case's reports: those that were attached, and those about its items that came while it was open or earlier. */
    public Sql reports() {
        return Sql.of(
                "r.id IN (SELECT id FROM (SELECT report_id AS id FROM case_report WHERE alert_id = ? UNION SELECT o.id FROM (?) s"
                        + " JOIN problem_report o ON o.ref = s.ref AND o.item_index BETWEEN s.first_index AND s.last_index WHERE o.reported_at <= ?) attached)",
                alert.id(),
                stretches(),
                alert.isOpen() ? Long.MAX_VALUE : alert.changedAt());
    }

    /** The first of the alert's items that somebody has checked or reported, so that their codes are no secret any more. */
    public List<ItemNumberRange> seenItems(int itemsMax) {
        return Sql.of(
                        "SELECT c.ref, c.item_index FROM (?) s JOIN item_check_sum c ON c.ref = s.ref AND c.item_index BETWEEN s.first_index AND s.last_index WHERE c.checks > 0"
                                + " UNION SELECT o.ref, o.item_index FROM (?) s JOIN problem_report o ON o.ref = s.ref AND o.item_index BETWEEN s.first_index AND s.last_index"
                                + " ORDER BY 1, 2 LIMIT ?",
                        stretches(),
                        stretches(),
                        itemsMax)
                .list(
                        session,
                        row -> new ItemNumberRange(
                                row.getString("ref"), row.getInt("item_index"), row.getInt("item_index")));
    }

    /** The newest entries about the alert's one item, newest first; empty for an alert about many. */
    public List<WayStep> way() {
        AlertFinding.Goods goods = alert.finding().goods();
        if (!goods.isOneItem()) {
            return List.of();
        }
        Map<String, String> names = itemLineQueries.partyNames();
        return itemHistoryQueries.newestSteps(goods.ref(), goods.index(), STEPS_MAX).stream()
                .map(step -> new WayStep(
                        step.at(),
                        step.act(),
                        names.getOrDefault(step.author(), ""),
                        names.getOrDefault(step.toParty(), ""),
                        step.region()))
                .toList();
    }

    /** Where the partner may sell the product at this time, in words; "" unless the alert is about goods outside their territory. */
    public String territory(Texts text) {
        AlertFinding finding = alert.finding();
        if (!List.of(AlertKind.DIVERSION, AlertKind.SALES_ABROAD, AlertKind.SOLD_OUTSIDE_TERRITORY)
                .contains(finding.kind())) {
            return "";
        }
        Set<String> regions =
                territoryQueries.of(finding.partner()).present(finding.goods().productId(), now);
        return regions.contains("*")
                ? text.say("partners.everywhere")
                : regions.stream()
                        .sorted()
                        .map(region -> Regions.name(region, text.language()))
                        .collect(Collectors.joining(text.say("alert.place-separator")));
    }

    private Sql stretches() {
        return decidedCaseRepository.hasAllItems(alert) ? decidedStretches(alert) : alertRangeQueries.of(alert, now);
    }

    /** Holds what each {@link CaseFactQueries} needs, so that its callers do not. */
    @Dependent
    public static class Factory {
        private final AlertItemRangeQueries alertItemRangeQueries;
        private final AlertItemShipmentQueries alertItemShipmentQueries;
        private final CityCheckQueries cityCheckQueries;
        private final TerritoryQueries territoryQueries;
        private final Session session;
        private final ItemHistoryQueries itemHistoryQueries;
        private final DecidedCaseRepository decidedCaseRepository;

        @Inject
        Factory(
                AlertItemRangeQueries alertItemRangeQueries,
                AlertItemShipmentQueries alertItemShipmentQueries,
                CityCheckQueries cityCheckQueries,
                TerritoryQueries territoryQueries,
                Session session,
                ItemHistoryQueries itemHistoryQueries,
                DecidedCaseRepository decidedCaseRepository) {
            this.alertItemRangeQueries = alertItemRangeQueries;
            this.alertItemShipmentQueries = alertItemShipmentQueries;
            this.cityCheckQueries = cityCheckQueries;
            this.territoryQueries = territoryQueries;
            this.session = session;
            this.itemHistoryQueries = itemHistoryQueries;
            this.decidedCaseRepository = decidedCaseRepository;
        }

        public CaseFactQueries create(Alert alert, long now) {
            return new CaseFactQueries(
                    alertItemRangeQueries,
                    alertItemShipmentQueries,
                    cityCheckQueries,
                    territoryQueries,
                    itemHistoryQueries,
                    decidedCaseRepository,
                    session,
                    alert,
                    now);
        }

        /** The same for any item. */
        public List<DailyCheckCount> checksOf(String ref, int index) {
            return checks(
                    cityCheckQueries,
                    session,
                    Sql.of(
                            "SELECT ref, item_index AS first_index, item_index AS last_index FROM item_check_sum WHERE ref = ? AND item_index = ?",
                            ref,
                            index));
        }
    }

    /** A query with the columns ref, first_index and last_index. */
    private static Sql decidedStretches(Alert alert) {
        return Sql.of("SELECT ref, first_index, last_index FROM decided_case_item WHERE alert_id = ?", alert.id());
    }
}
