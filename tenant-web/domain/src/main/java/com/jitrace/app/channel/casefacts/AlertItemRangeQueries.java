package com.jitrace.app.channel.casefacts;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.consumer.scananalysis.CheckConcern;
import com.jitrace.app.consumer.scananalysis.CheckSightingRepository;
import com.jitrace.app.consumer.scananalysis.DiversionDestinationQueries;
import com.jitrace.app.goods.arrival.DeliveryStateQueries;
import com.jitrace.app.goods.mark.GoodsMarkRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.hold.HeldGoodsSaleQueries;
import com.jitrace.app.sync.readmodel.PartnerStockQueries;
import com.jitrace.app.sync.readmodel.ReturnByNonSellerQueries;
import com.jitrace.app.sync.readmodel.StockQueries;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Says in SQL which items an alert is about. */
@Dependent
class AlertItemRangeQueries {
    private static final String HOLDER = "IF(a.withheld_partner = '', a.partner, a.withheld_partner)";

    /** A query with the columns ref, first_index, last_index, places (as {@link CheckPlace} stores them) and holder. Its rows may overlap. */
    Sql of(Alert alert, long now) {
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
                        CheckSightingRepository.among(
                                GoodsMarkRepository.lostItems(Long.parseLong(finding.subject()))));
            case LOST_GOODS_RECORDED ->
                StockQueries.handledAmong(GoodsMarkRepository.lostItems(Long.parseLong(finding.subject())));
            case HELD_GOODS_SOLD -> HeldGoodsSaleQueries.ofHold(finding.subject());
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

    private static Sql diverted(Alert alert) {
        AlertFinding finding = alert.finding();
        if (finding.destination().isEmpty()) {
            return finding.isOfPartner() ? ofPartner(alert) : ofLot(finding);
        }
        boolean oneLot =
                !finding.goods().lot().isEmpty() || !finding.goods().ref().isEmpty();
        return (oneLot ? ofLot(finding) : ofPartner(alert))
                .andIf(
                        true,
                        "?",
                        DiversionDestinationQueries.in(
                                List.of(finding.destination().get())));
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

    /** The rows {@code ref, first_index, last_index, places, holder} of a transport's goods. */
    private static Sql ofTransport(String id) {
        return Sql.of(
                "SELECT i.ref, i.first_index, i.last_index, t.received_in AS places, t.sender AS holder FROM transport t"
                        + " JOIN transport_item i ON i.transport_id = t.id WHERE t.id = ?",
                id);
    }

    /** A query with the columns ref, first_index, last_index, places and holder. */
    private static Sql soldWhileStopped(String seller, String ref) {
        return Sql.of(
                "SELECT ref, first_index, last_index, region AS places, seller AS holder FROM stopped_sale WHERE ref = ? AND seller = ?",
                ref,
                seller);
    }
}
