package com.jitrace.app.channel.detection;

import com.google.zxing.Result;
import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRecorder;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.consumer.scananalysis.AlertThresholdRepository;
import com.jitrace.app.consumer.scananalysis.CheckConcern;
import com.jitrace.app.consumer.scananalysis.CheckSightingRepository;
import com.jitrace.app.consumer.scananalysis.SightingCorroboratedEvent;
import com.jitrace.app.consumer.scananalysis.SuspiciousCheckEvent;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.DeliveryStateQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Raises alerts about groups of goods that consumers check: a partner's lots or sales, a loss, or the codes of a batch. */
@ApplicationScoped
class SightingAlertListener implements DomainEventListener {
    /** Printers and lines scan a few codes for a test. */
    private static final int UNRELEASED_FROM_ITEMS = 3;

    /** A brand gives samples and presents away without a shipment. */
    private static final int UNSHIPPED_FROM_TRIPS = 3;

    private static final int SPREAD_FROM_REGIONS = 2;

    private final Databases databases;
    private final AlertRecorder alertRecorder;
    private final AlertDetectionQueries alertDetectionQueries;
    private final DiversionDetector diversionDetector;
    private final ResurfacedGoodsDetector resurfacedGoodsDetector;
    private final AlertThresholdRepository alertThresholdRepository;
    private final DeliveryStateQueries deliveryStateQueries;

    @Inject
    SightingAlertListener(
            Databases databases,
            AlertRecorder alertRecorder,
            AlertDetectionQueries alertDetectionQueries,
            DiversionDetector diversionDetector,
            ResurfacedGoodsDetector resurfacedGoodsDetector,
            AlertThresholdRepository alertThresholdRepository,
            DeliveryStateQueries deliveryStateQueries) {
        this.databases = databases;
        this.alertRecorder = alertRecorder;
        this.alertDetectionQueries = alertDetectionQueries;
        this.diversionDetector = diversionDetector;
        this.resurfacedGoodsDetector = resurfacedGoodsDetector;
        this.alertThresholdRepository = alertThresholdRepository;
        this.deliveryStateQueries = deliveryStateQueries;
    }

    @Override
    public String name() {
        return "sighted-goods";
    }

    @Override
    public Set<String> types() {
        return Set.of(SuspiciousCheckEvent.TYPE, SuspiciousCheckEvent.OF_SOLD_TYPE, SightingCorroboratedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        SuspiciousCheckEvent sighted = event.type().equals(SightingCorroboratedEvent.TYPE)
                ? event.as(SightingCorroboratedEvent.class).sighting()
                : event.as(SuspiciousCheckEvent.class);
        return databases.inTransaction(organisation, () -> {
            // first, so that the items of this alert do not count as scattered too
            if (sighted.concern().equals(CheckConcern.OUTSIDE.name())) {
                diversionDetector
                        .ofDestination(sighted, alertThresholdRepository.find(), event.happenedAt())
                        .ifPresent(finding -> alertRecorder.raise(finding));
            }
            findings(sighted, event.happenedAt())
                    .filter(finding -> finding.extent().items() > 0)
                    .forEach(finding -> alertRecorder.raise(finding));
            return Result.DONE;
        });
    }

    private Stream<AlertFinding> findings(SuspiciousCheckEvent sighted, long now) {
        CheckConcern concern = CheckConcern.valueOf(sighted.concern());
        CheckSightingRepository.PartnerLot lot = CheckSightingRepository.PartnerLot.of(sighted);
        CheckSightingRepository ofLot = alertDetectionQueries.sightingsOf(lot).with(concern);
        CheckSightingRepository ofBatch = alertDetectionQueries
                .sightingsOfBatch(new BatchRef(sighted.batch()))
                .with(concern);
        return switch (concern) {
            case NONE -> Stream.empty();
            case OUTSIDE -> diversionDetector.afterCheckOf(lot, alertThresholdRepository.find(), now).stream();
            case SOLD ->
                diversionDetector.ofSales(new PartyId(sighted.holder()), alertThresholdRepository.find(), now).stream();
            case LOST -> resurfacedGoodsDetector.checked().stream();
            case MISSING ->
                Stream.of(SightingFindingFactory.backedBy(
                        ofLot,
                        SightingFindingFactory.ofLot(
                                AlertKind.MISSING_GOODS_CHECKED,
                                lot,
                                AlertStrength.STRONG,
                                SightingFindingFactory.extent(ofLot),
                                List.of())));
            case ENDED_PARTNER -> Stream.of(SightingFindingFactory.backedBy(ofLot, ofEndedPartner(lot, ofLot)));
            case CANCELLED ->
                Stream.of(SightingFindingFactory.extent(ofBatch))
                        .map(extent -> ofBatch(
                                AlertKind.CANCELLED_GOODS_CHECKED, sighted, ofBatch, extent, extent.items() == 1));
            case NOT_SHIPPED ->
                Stream.of(ofBatch(
                        AlertKind.UNSHIPPED_GOODS_CHECKED,
                        sighted,
                        ofBatch,
                        SightingFindingFactory.extent(ofBatch),
                        ofBatch.trips() < UNSHIPPED_FROM_TRIPS));
            case NOT_RELEASED ->
                Stream.of(SightingFindingFactory.extent(ofBatch))
                        .filter(extent -> extent.items() >= UNRELEASED_FROM_ITEMS)
                        .map(extent -> ofBatch(
                                AlertKind.UNRELEASED_GOODS_CHECKED,
                                sighted,
                                ofBatch,
                                extent,
                                extent.regions().size() < SPREAD_FROM_REGIONS));
        };
    }

    /** A silent partner has probably sold the goods long ago. */
    private AlertFinding ofEndedPartner(CheckSightingRepository.PartnerLot lot, CheckSightingRepository sightings) {
        AlertFinding.Extent extent = SightingFindingFactory.extent(sightings);
        boolean silent =
                !deliveryStateQueries.silentAmong(List.of(lot.holder())).isEmpty();
        return SightingFindingFactory.ofLot(
                AlertKind.ENDED_PARTNER,
                lot,
                silent ? AlertStrength.WEAK : SightingFindingFactory.byVoices(sightings),
                extent,
                silent ? List.of(new AlertFinding.Reason("silent-partner", "")) : List.of());
    }

    private static AlertFinding ofBatch(
            AlertKind kind,
            SuspiciousCheckEvent sighted,
            CheckSightingRepository sightings,
            AlertFinding.Extent extent,
            boolean weak) {
        return SightingFindingFactory.backedBy(
                sightings,
                new AlertFinding(
                        kind,
                        sighted.batch(),
                        weak ? AlertStrength.WEAK : SightingFindingFactory.byVoices(sightings),
                        PartyId.NONE,
                        new AlertFinding.Goods(new ProductId(sighted.product()), "", new BatchRef(sighted.batch()), -1),
                        extent,
                        List.of()));
    }
}
