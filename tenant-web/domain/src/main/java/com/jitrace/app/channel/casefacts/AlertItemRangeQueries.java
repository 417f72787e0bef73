package com.jitrace.app.channel.casefacts;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportRepository;
import com.jitrace.app.consumer.scananalysis.CheckConcern;
import com.jitrace.app.consumer.scananalysis.CheckSightingRepository;
import com.jitrace.app.consumer.scananalysis.CityCheckQueries;
import com.jitrace.app.consumer.scananalysis.DiversionDestinationQueries;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.DeliveryStateQueries;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.PartnerStockQueries;
import com.jitrace.app.sync.readmodel.ReturnByNonSellerQueries;
import com.jitrace.app.sync.readmodel.StockQueries;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * Finds the items that an alert is about, and their checks and reports, in the caller's transaction on the brand's database. Times are
 * milliseconds since 1970.
 */
@Dependent
public class AlertItemRangeQueries {
    private static final String HOLDER = "IF(a.withheld_partner = '', a.partner, a.withheld_partner)";

    /** Most pairs of day and place; the newest are kept. */
    private static final int CHECK_ROWS_MAX = 2_000;

    /**
     * Items that were sold together while they were on hold.
     *
     * @param cause the id of their hold
     * @param places the region of the sale
     * @param holder the seller's party
     */
    public record HeldSale(String cause, BatchRef ref, int firstIndex, int lastIndex, String places, PartyId holder) {}

    private final Session session;
    private final CityCheckQueries cityCheckQueries;
    private final DiversionDestinationQueries diversionDestinationQueries;
    private final DecidedCaseRepository decidedCaseRepository;
    private final ProblemReportRepository problemReportRepository;

    @Inject
    AlertItemRangeQueries(
            Session session,
            CityCheckQueries cityCheckQueries,
            DiversionDestinationQueries diversionDestinationQueries,
            DecidedCaseRepository decidedCaseRepository,
            ProblemReportRepository problemReportRepository) {
        this.session = session;
        this.cityCheckQueries = cityCheckQueries;
        this.diversionDestinationQueries = diversionDestinationQueries;
        this.decidedCaseRepository = decidedCaseRepository;
        this.problemReportRepository = problemReportRepository;
    }

    List<AlertItemShipmentQueries.Stretch> stretches(Alert alert, long now, int rowsMax) {
        return Sql.of("SELECT * FROM (?) s ORDER BY ref, first_index LIMIT ?", itemsOf(alert, now), rowsMax)
                .list(
                        session,
                        row -> new AlertItemShipmentQueries.Stretch(
                                new BatchRef(row.getString("ref")),
                                row.getInt("first_index"),
                                row.getInt("last_index"),
                                CheckPlace.read(row.getString("places")),
                                new PartyId(row.getString("holder"))));
    }

    List<DailyCheckCount> checks(Alert alert, long now) {
        return checks(itemsOf(alert, now));
    }

    /** Returns the checks of any one item, newest first. */
    public List<DailyCheckCount> checksOf(BatchRef ref, int index) {
        return checks(Sql.of(
                "SELECT ref, item_index AS first_index, item_index AS last_index FROM item_check_sum WHERE ref = ? AND item_index = ?",
                ref,
                index));
    }

    private List<DailyCheckCount> checks(Sql items) {
        return DailyCheckCount.withCities(checksByRegion(items), cityCheckQueries.byDay(items, CHECK_ROWS_MAX))
                .limit(CHECK_ROWS_MAX)
                .toList();
    }

    private List<DailyCheckCount> checksByRegion(Sql items) {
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

    /** Returns the first of the alert's items that were checked or reported, so that their codes are no longer secret. */
    public List<ItemNumberRange> seenItems(Alert alert, long now, int itemsMax) {
        Sql items = itemsOf(alert, now);
        return Sql.of(
                        "SELECT c.ref, c.item_index FROM (?) s JOIN item_check_sum c ON c.ref = s.ref AND c.item_index BETWEEN s.first_index AND s.last_index WHERE c.checks > 0"
                                + " UNION SELECT o.ref, o.item_index FROM (?) s JOIN problem_report o ON o.ref = s.ref AND o.item_index BETWEEN s.first_index AND s.last_index"
                                + " ORDER BY 1, 2 LIMIT ?",
                        items,
                        items,
                        itemsMax)
                .list(
                        session,
                        row -> new ItemNumberRange(
                                new BatchRef(row.getString("ref")),
                                row.getInt("item_index"),
                                row.getInt("item_index")));
    }

    public ListRows<String> reportIds(Alert alert, long now, ListQuery query) {
        return problemReportRepository.listed(isReportOf(alert, now), query);
    }

    public List<ProblemReport> reports(Alert alert, long now, int offset, int rowsMax) {
        return problemReportRepository.list(isReportOf(alert, now), offset, rowsMax);
    }

    /** Returns those of these reports that belong to the case, newest first. */
    public List<ProblemReport> reportsAmong(Alert alert, long now, Collection<String> ids, int rowsMax) {
        return problemReportRepository.newest(
                isReportOf(alert, now)
                        .andIf(true, "r.id IN (?)", ids.stream().map(Sql::ascii).toList()),
                rowsMax);
    }

    public List<String> unclosedReportIds(Alert alert, long now, long until, int rowsMax) {
        return problemReportRepository.unclosed(
                isReportOf(alert, now).andIf(true, "r.reported_at <= ?", until), rowsMax);
    }

    /** A case's reports are those that were attached, and those about its items that came before it was decided. */
    private Sql isReportOf(Alert alert, long now) {
        return Sql.of(
                "r.id IN (SELECT id FROM (SELECT report_id AS id FROM case_report WHERE alert_id = ? UNION SELECT o.id FROM (?) s"
                        + " JOIN problem_report o ON o.ref = s.ref AND o.item_index BETWEEN s.first_index AND s.last_index WHERE o.reported_at <= ?) attached)",
                alert.id(),
                itemsOf(alert, now),
                alert.isOpen() ? Long.MAX_VALUE : alert.changedAt());
    }

    /** Returns the sales that were recorded under the holds that are in force. */
    public List<HeldSale> salesUnderHolds() {
        return Sql.of("? ORDER BY cause, ref, first_index", soldUnder(Sql.of("h.lifted_at = 0")))
                .list(session, HeldSale.class);
    }

    private static Sql soldUnder(Sql holds) {
        return StockQueries.soldAmong(Sql.of("""
                SELECT h.id AS cause, h.target AS ref, h.first_index, h.last_index, h.placed_at AS since FROM part_hold h WHERE h.scope = 'items' AND ?
                UNION ALL
                SELECT h.id, r.ref, r.first_index, r.last_index, h.placed_at FROM part_hold h JOIN (?) r ON r.lot = h.target WHERE h.scope = 'lot' AND ?""", holds, ItemQueries.rangesWithLot(), holds));
    }

    /** Selects {@code ref, first_index, last_index}. A decided case has the items of its decision. */
    private Sql itemsOf(Alert alert, long now) {
        return decidedCaseRepository.hasAllItems(alert)
                ? Sql.of("SELECT ref, first_index, last_index FROM decided_case_item WHERE alert_id = ?", alert.id())
                : presentItems(alert, now);
    }

    /** Selects {@code ref, first_index, last_index, holder}, and {@code places} as {@link CheckPlace} stores them. The rows may overlap. */
    private Sql presentItems(Alert alert, long now) {
        AlertFinding finding = alert.finding();
        AlertFinding.Goods goods = finding.goods();
        Sql item = Sql.of(
                "SELECT ref, item_index AS first_index, item_index AS last_index, places, " + HOLDER
                        + " AS holder FROM alert a WHERE id = ? AND item_index >= 0",
                alert.id());
        return switch (finding.kind()) {
            case TAG,
                    PART_TWICE,
                    COPY,
                    CHECKS_AFTER_SALE,
                    REFILL,
                    FAR_REGISTRATION,
                    FAR_CHECK_REGISTRATION,
                    UNRELEASED_REGISTRATION -> item;
            case DIVERSION -> sighted(CheckConcern.OUTSIDE, diverted(alert));
            case SALES_ABROAD -> sighted(CheckConcern.SOLD, ofPartner(alert).andIf(true, "abroad"));
            case SOLD_OUTSIDE_TERRITORY ->
                sighted(CheckConcern.OUTSIDE, ofPartner(alert).andIf(true, "sold_there"));
            case UNSHIPPED_GOODS_CHECKED -> sighted(CheckConcern.NOT_SHIPPED, Sql.of("ref = ?", goods.ref()));
            case LOST_GOODS_CHECKED ->
                sighted(
                        CheckConcern.LOST,
                        Sql.of(
                                "EXISTS (SELECT 1 FROM (?) r WHERE r.ref = item_sighting.ref AND item_sighting.item_index BETWEEN r.first_index AND r.last_index)",
                                ofMark(finding)));
            case LOST_GOODS_RECORDED -> StockQueries.handledAmong(ofMark(finding));
            case HELD_GOODS_SOLD -> soldUnder(Sql.of("h.id = ?", finding.subject()));
            case STOPPED_GOODS_SOLD -> soldWhileStopped(finding.subject().split(" ", 2)[0], goods.ref());
            case TEST_PURCHASE, SHOP_VISIT -> seenAtSeller(alert);
            case MISSING_GOODS_CHECKED -> sighted(CheckConcern.MISSING, ofLot(finding));
            case ENDED_PARTNER -> sighted(CheckConcern.ENDED_PARTNER, ofLot(finding));
            case UNRELEASED_GOODS_CHECKED -> sighted(CheckConcern.NOT_RELEASED, Sql.of("ref = ?", goods.ref()));
            case CANCELLED_GOODS_CHECKED -> sighted(CheckConcern.CANCELLED, Sql.of("ref = ?", goods.ref()));
            case REFUSED_ATTEMPT ->
                Sql.of(
                        "SELECT ref, first_index, last_index, place AS places, holder FROM refused_attempt WHERE party = ? AND ref = ?",
                        finding.partner(),
                        goods.ref());
            case FOREIGN_RETURN -> ReturnByNonSellerQueries.of(finding.partner(), goods.ref());
            case PARTNER_REPORT -> reportedByPartner(finding);
            case IMPLAUSIBLE_WAY -> ofTransport(finding.subject());
            case NOT_ARRIVED ->
                Sql.of(
                        "SELECT ref, first_index, last_index, '' AS places, receiver AS holder FROM delivery_report"
                                + " WHERE kind = 'MISSING' AND ended = '' AND receiver = ? AND ref = ?",
                        finding.partner(),
                        goods.ref());
            case LATE_SHIPMENT ->
                Sql.of(
                        "SELECT h.ref, h.first_index, h.last_index, '' AS places, h.addressee AS holder FROM (?) h WHERE ?",
                        PartnerStockQueries.runsExpectedBy(finding.partner(), goods.ref()),
                        DeliveryStateQueries.conditions("h", now).isLate());
            case CONSUMER_REPORT ->
                Sql.of(
                        "SELECT p.ref, p.item_index AS first_index, p.item_index AS last_index, GROUP_CONCAT(DISTINCT p.region SEPARATOR ' ') AS places,"
                                + " MAX(" + HOLDER
                                + ") AS holder FROM alert a JOIN case_report c ON c.alert_id = a.id AND c.raised JOIN problem_report p ON p.id = c.report_id"
                                + " WHERE a.id = ? AND p.ref <> '' GROUP BY p.ref, p.item_index",
                        alert.id());
        };
    }

    private Sql diverted(Alert alert) {
        AlertFinding finding = alert.finding();
        if (finding.destination().isEmpty()) {
            return finding.isOfPartner() ? ofPartner(alert) : ofLot(finding);
        }
        boolean oneLot =
                !finding.goods().lot().isEmpty() || !finding.goods().ref().isEmpty();
        Stream<Sql> places = diversionDestinationQueries
                .placesOn(new DiversionDestinationQueries.Route(
                        finding.partner(), finding.destination().get()))
                .stream()
                .map(one -> Sql.of(
                        "(place, origin, division, guessed, abroad) = (?)",
                        List.of(one.place(), one.origin(), one.division(), one.guessed(), one.abroad())));
        return (oneLot ? ofLot(finding) : ofPartner(alert))
                .andIf(
                        true,
                        "?",
                        Sql.joined(
                                " OR ",
                                Stream.concat(Stream.of(Sql.of("FALSE")), places)
                                        .toList()));
    }

    private static Sql ofMark(AlertFinding finding) {
        return Sql.of(
                "SELECT i.*, m.marked_at AS since FROM goods_mark_item i JOIN goods_mark m ON m.id = i.mark_id WHERE m.id = ?",
                Long.parseLong(finding.subject()));
    }

    private static Sql ofPartner(Alert alert) {
        return Sql.of(
                "holder = ? AND epoch_day >= ?",
                alert.finding().partner(),
                Duration.ofMillis(alert.openedAt())
                        .minus(AlertFinding.PARTNER_PERIOD)
                        .toDays());
    }

    private static Sql ofLot(AlertFinding finding) {
        AlertFinding.Goods goods = finding.goods();
        return Sql.of("holder = ? AND product_id = ? AND lot = ?", finding.partner(), goods.productId(), goods.lot())
                .andIf(!goods.ref().isEmpty(), "ref = ?", goods.ref());
    }

    private static Sql sighted(CheckConcern concern, Sql goods) {
        return Sql.of(
                "SELECT ref, item_index AS first_index, item_index AS last_index,"
                        + " GROUP_CONCAT(DISTINCT CONCAT(" + CheckSightingRepository.AREA
                        + ", IF(guessed, '~', '')) SEPARATOR ' ') AS places, holder FROM item_sighting"
                        + " WHERE concern = ? AND ? GROUP BY ref, item_index, holder",
                concern.name(),
                goods);
    }

    private static Sql reportedByPartner(AlertFinding finding) {
        return Sql.of(
                "SELECT DISTINCT ref, item_index AS first_index, item_index AS last_index, '' AS places, ? AS holder FROM partner_goods_report"
                        + " WHERE subject = ? AND item_index >= 0",
                finding.partner(),
                finding.subject());
    }

    private static Sql seenAtSeller(Alert alert) {
        return Sql.of(
                "SELECT ref, item_index AS first_index, item_index AS last_index, ? AS places, holder FROM case_item WHERE alert_id = ?",
                String.join(" ", alert.finding().extent().places()),
                alert.id());
    }

    private static Sql ofTransport(String id) {
        return Sql.of(
                "SELECT i.ref, i.first_index, i.last_index, t.received_in AS places, t.sender AS holder FROM transport t"
                        + " JOIN transport_item i ON i.transport_id = t.id WHERE t.id = ?",
                id);
    }

    private static Sql soldWhileStopped(String seller, BatchRef ref) {
        return Sql.of(
                "SELECT ref, first_index, last_index, region AS places, seller AS holder FROM stopped_sale WHERE ref = ? AND seller = ?",
                ref,
                seller);
    }
}
