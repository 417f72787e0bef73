package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRecorder;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.goods.arrival.DeliveriesConfirmedEvent;
import com.jitrace.app.goods.delivery.DeliveryReportChangedEvent;
import com.jitrace.app.goods.delivery.DeliveryReportReceivedEvent;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Keeps the alerts about goods that did not arrive, are late, or were sold in spite of a stop equal to the record: they begin and end with their cause. */
@ApplicationScoped
public class ShipmentAlertListener implements DomainEventListener {

    private static final Duration MEDIUM_WHEN_LATE_BY = Duration.ofDays(7);

    private final Databases databases;
    private final AlertRecorder alertRecorder;
    private final Clock clock;
    private final AlertDetectionQueries alertDetectionQueries;
    private final ResurfacedGoodsDetector resurfacedGoodsDetector;
    private final HeldGoodsSaleDetector heldGoodsSaleDetector;

    @Inject
    ShipmentAlertListener(
            Databases databases,
            AlertRecorder alertRecorder,
            Clock clock,
            AlertDetectionQueries alertDetectionQueries,
            ResurfacedGoodsDetector resurfacedGoodsDetector,
            HeldGoodsSaleDetector heldGoodsSaleDetector) {
        this.heldGoodsSaleDetector = heldGoodsSaleDetector;
        this.databases = databases;
        this.alertRecorder = alertRecorder;
        this.clock = clock;
        this.alertDetectionQueries = alertDetectionQueries;
        this.resurfacedGoodsDetector = resurfacedGoodsDetector;
    }

    @Override
    public String name() {
        return "missing-goods";
    }

    @Override
    public Set<String> types() {
        return Set.of(DeliveryReportReceivedEvent.TYPE, DeliveryReportChangedEvent.TYPE, DeliveriesConfirmedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        review(organisation);
        return Result.DONE;
    }

    /** Call it regularly too, because no event says that time has passed. */
    public void review(OrganisationId brand) {
        databases.inTransaction(brand, () -> {
            alertRecorder.replace(AlertKind.NOT_ARRIVED, alertDetectionQueries.missingDeliveries());
            alertRecorder.replace(AlertKind.LATE_SHIPMENT, late());
            alertRecorder.replace(AlertKind.LOST_GOODS_RECORDED, resurfacedGoodsDetector.recorded());
            alertRecorder.replace(AlertKind.HELD_GOODS_SOLD, heldGoodsSaleDetector.findings());
            alertRecorder.endFaded();
            return true;
        });
    }

    /** One finding for each partner, about what fell due since a person last decided one. Goods that are reported missing have their own alert. */
    private List<AlertFinding> late() {
        long now = clock.millis();
        return alertDetectionQueries.lateGoods(now).stream()
                .map(late -> new AlertFinding(
                        AlertKind.LATE_SHIPMENT,
                        late.addressee() + " " + late.decidedAt(),
                        now - late.due() >= MEDIUM_WHEN_LATE_BY.toMillis() ? AlertStrength.MEDIUM : AlertStrength.WEAK,
                        late.addressee(),
                        new AlertFinding.Goods(late.productId(), "", late.ref(), -1),
                        new AlertFinding.Extent(late.items(), 1, List.of()),
                        List.of(new AlertFinding.Reason(
                                "days-under-way",
                                Duration.ofMillis(now - late.since()).toDays()))))
                .toList();
    }
}
