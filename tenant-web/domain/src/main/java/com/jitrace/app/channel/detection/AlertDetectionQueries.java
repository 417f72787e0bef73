package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.consumer.scananalysis.CheckSightingRepository;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.goods.mark.GoodsMarkRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.sync.readmodel.DeliveryStateQueries;
import com.jitrace.app.sync.readmodel.PartnerStockQueries;
import com.jitrace.app.sync.readmodel.ReturnByNonSellerQueries;
import com.jitrace.app.sync.readmodel.StockQueries;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import org.hibernate.Session;

/** Finds the sightings, deliveries and returns from which alerts are made. */
@Dependent
class AlertDetectionQueries {
    private static final int STRONG_FROM_MISSING_ITEMS = 100;

    record ReturnedItems(ItemNumberRange items, String place, long leaf) {}

    record HandledItems(BatchRef ref, int firstIndex, int lastIndex, String places, PartyId holder) {}

    /** Product and batch are "" if there are several. */
    record LateGoods(
            PartyId addressee, long decidedAt, ProductId productId, BatchRef ref, long since, long due, int items) {}

    private final Session session;
    private final AlertRepository alertRepository;
    private final CheckSightingRepository checkSightingRepository;
    private final GoodsMarkRepository goodsMarkRepository;

    @Inject
    AlertDetectionQueries(
            Session session,
            AlertRepository alertRepository,
            CheckSightingRepository checkSightingRepository,
            GoodsMarkRepository goodsMarkRepository) {
        this.session = session;
        this.alertRepository = alertRepository;
        this.checkSightingRepository = checkSightingRepository;
        this.goodsMarkRepository = goodsMarkRepository;
    }

    /** Only a brand has batches, so a partner that sent goods gets no finding. */
    List<AlertFinding> missingDeliveries() {
        return Sql.of(
                        "SELECT d.receiver, d.ref, b.product_id, MIN(d.reported_at) AS subject, SUM(d.last_index - d.first_index + 1) AS strength, COUNT(*)"
                                + " AS number FROM delivery_report d JOIN code_batch b ON b.ref = d.ref WHERE d.ended = '' AND d.kind = 'MISSING' AND d.by_us"
                                + " GROUP BY d.receiver, d.ref, b.product_id")
                .list(
                        session,
                        row -> new AlertFinding(
                                AlertKind.NOT_ARRIVED,
                                // the time tells a later report from one that was decided
                                String.join(
                                        " ", row.getString("receiver"), row.getString("ref"), row.getString("subject")),
                                row.getInt("strength") >= STRONG_FROM_MISSING_ITEMS
                                        ? AlertStrength.STRONG
                                        : AlertStrength.MEDIUM,
                                new PartyId(row.getString("receiver")),
                                new AlertFinding.Goods(
                                        new ProductId(row.getString("product_id")),
                                        "",
                                        new BatchRef(row.getString("ref")),
                                        -1),
                                new AlertFinding.Extent(row.getInt("strength"), 1, List.of()),
                                List.of(new AlertFinding.Reason("missing-parts", row.getInt("number")))));
    }

    CheckSightingRepository sightingsOf(CheckSightingRepository.PartnerLot lot) {
        return checkSightingRepository.ofLot(lot);
    }

    CheckSightingRepository sightingsOfLostGoods() {
        return checkSightingRepository.where(isMarked("item_sighting", stopsGoods()));
    }

    CheckSightingRepository sightingsOfTesters() {
        return checkSightingRepository.where(isTester("item_sighting"));
    }

    List<Alert> openAlertsOfTesters() {
        return alertRepository.open(Sql.of(
                "a.kind IN (?) AND ?",
                List.of(AlertKind.COPY.name(), AlertKind.CHECKS_AFTER_SALE.name(), AlertKind.REFILL.name()),
                isTester("a")));
    }

    CheckSightingRepository sightingsSince(PartyId party, long from) {
        return checkSightingRepository.where(Sql.of(
                "holder = ? AND epoch_day >= ?", party, Duration.ofMillis(from).toDays()));
    }

    List<Alert> openDiversions() {
        return alertRepository.open(Sql.of("a.kind = ?", AlertKind.DIVERSION.name()));
    }

    List<ReturnedItems> foreignReturns(PartyId party, BatchRef ref) {
        return ReturnByNonSellerQueries.of(party, ref)
                .list(
                        session,
                        row -> new ReturnedItems(
                                new ItemNumberRange(ref, row.getInt("first_index"), row.getInt("last_index")),
                                row.getString("places"),
                                row.getLong("leaf_index")));
    }

    CheckSightingRepository sightingsOfMarkedGoods(long markedGoodsId) {
        return checkSightingRepository.where(
                isMarked("item_sighting", Sql.of("? AND m.id = ?", stopsGoods(), markedGoodsId)));
    }

    List<HandledItems> handledLostItems(long markedGoodsId) {
        return Sql.of("? ORDER BY ref, first_index", StockQueries.handledAmong(lostItems(markedGoodsId)))
                .list(session, HandledItems.class);
    }

    long nextReviewAt() {
        Sql firstCause = Sql.of(
                "SELECT IF(EXISTS (SELECT 1 FROM alert WHERE closed_as = 0) OR EXISTS (?)"
                        + " OR EXISTS (SELECT 1 FROM part_hold WHERE lifted_at = 0), 0, (SELECT COALESCE(MIN(due), ?) FROM (?) h))",
                lostItems(),
                ScheduledTask.NEVER,
                PartnerStockQueries.expectedGoods());
        return firstCause.number(session);
    }

    CheckSightingRepository sightingsOfBatch(BatchRef batch) {
        return checkSightingRepository.where(Sql.of("ref = ?", batch));
    }

    CheckSightingRepository sightingsOfLastDays(long today, int days) {
        return checkSightingRepository.where(Sql.of("epoch_day >= ?", today - days));
    }

    List<LateGoods> lateGoods(long now) {
        return Sql.of(
                        """
                SELECT h.addressee, COALESCE(MAX(a.decided_at), 0) AS decided_at, IF(MIN(h.product_id) = MAX(h.product_id), MIN(h.product_id), '') AS product_id,
                  IF(MIN(h.ref) = MAX(h.ref), MIN(h.ref), '') AS ref, MIN(h.since) AS since, MIN(h.due) AS due, SUM(h.items) AS items
                FROM (?) h JOIN partner p ON p.party_id = h.addressee LEFT JOIN (?) a ON a.partner = h.addressee
                WHERE ? AND h.due > COALESCE(a.decided_at, 0) AND NOT EXISTS (SELECT 1 FROM delivery_report d
                  WHERE d.ref = h.ref AND d.receiver = h.addressee AND d.ended = '' AND d.kind = 'MISSING')
                GROUP BY h.addressee""",
                        PartnerStockQueries.expectedGoods(),
                        lastDecisions(AlertKind.LATE_SHIPMENT),
                        DeliveryStateQueries.conditions("h", now).isLate())
                .list(session, LateGoods.class);
    }

    /** The rows {@code partner, decided_at} with the time at which a person last decided such an alert. */
    private static Sql lastDecisions(AlertKind kind) {
        return Sql.of(
                "SELECT partner, MAX(changed_at) AS decided_at FROM alert WHERE kind = ? AND decision NOT IN ('', ?) GROUP BY partner",
                kind.name(),
                Alert.ENDED);
    }

    /** Selects {@code ref, first_index, last_index, since} of the lost and stolen items. */
    private static Sql lostItems() {
        return Sql.of(
                "SELECT i.*, m.marked_at AS since FROM goods_mark_item i JOIN goods_mark m ON m.id = i.mark_id WHERE ?",
                stopsGoods());
    }

    private static Sql lostItems(long markId) {
        return Sql.of("? AND m.id = ?", lostItems(), markId);
    }

    private static Sql stopsGoods() {
        return Sql.of("m.mark IN (?)", GoodsMarkKind.stoppingNames());
    }

    /**
     * Returns the condition that the item of a row of this table has a mark {@code m} of this kind. Without the hints, the server goes through all
     * items of each mark for each row, and not only through those of the row's batch.
     */
    private static Sql isMarked(String table, Sql kind) {
        return Sql.of(
                "EXISTS (SELECT 1 FROM goods_mark_item i FORCE INDEX (PRIMARY) STRAIGHT_JOIN goods_mark m ON m.id = i.mark_id WHERE ? AND i.ref = "
                        + table + ".ref AND " + table + ".item_index BETWEEN i.first_index AND i.last_index)",
                kind);
    }

    /** Returns the condition that a row of this table, with {@code ref, item_index, product_id}, is about a tester. */
    private Sql isTester(String table) {
        return Sql.of(
                "(" + table + ".product_id IN (?) OR ?)",
                goodsMarkRepository.testerProductIds(),
                isMarked(table, Sql.of("m.mark = 'TESTER'")));
    }
}
