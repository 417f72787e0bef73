package com.jitrace.app.channel.detection;

import com.google.zxing.Result;
import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRecorder;
import com.jitrace.app.consumer.scananalysis.AlertThresholdRepository;
import com.jitrace.app.consumer.scananalysis.AlertThresholds;
import com.jitrace.app.consumer.scananalysis.CheckConcern;
import com.jitrace.app.consumer.scananalysis.CheckSightingRepository;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.goods.mark.GoodsMarkedEvent;
import com.jitrace.app.governance.territory.TerritoryBackdatedEvent;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges earlier checks again when the brand has marked goods or corrected a territory: stolen goods abroad are no diversion by their receiver, and a tester is no copy. */
@ApplicationScoped
class GoodsMarkAlertListener implements DomainEventListener {
    private final Databases databases;
    private final AlertRecorder alertRecorder;
    private final AlertDetectionQueries alertDetectionQueries;
    private final DiversionDetector diversionDetector;
    private final ResurfacedGoodsDetector resurfacedGoodsDetector;
    private final OutsideSaleDetector outsideSaleDetector;
    private final AlertThresholdRepository alertThresholdRepository;

    @Inject
    GoodsMarkAlertListener(
            Databases databases,
            AlertRecorder alertRecorder,
            AlertDetectionQueries alertDetectionQueries,
            DiversionDetector diversionDetector,
            ResurfacedGoodsDetector resurfacedGoodsDetector,
            OutsideSaleDetector outsideSaleDetector,
            AlertThresholdRepository alertThresholdRepository) {
        this.databases = databases;
        this.alertRecorder = alertRecorder;
        this.alertDetectionQueries = alertDetectionQueries;
        this.diversionDetector = diversionDetector;
        this.resurfacedGoodsDetector = resurfacedGoodsDetector;
        this.outsideSaleDetector = outsideSaleDetector;
        this.alertThresholdRepository = alertThresholdRepository;
    }

    @Override
    public String name() {
        return "marked-goods";
    }

    @Override
    public Set<String> types() {
        return Set.of(GoodsMarkedEvent.TYPE, TerritoryBackdatedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        return databases.inTransaction(organisation, () -> {
            if (event.type().equals(TerritoryBackdatedEvent.TYPE)) {
                TerritoryBackdatedEvent territory = event.as(TerritoryBackdatedEvent.class);
                excuse(territory, event.happenedAt());
                outsideSaleDetector.review(new PartyId(territory.party()), event.happenedAt());
                return Result.DONE;
            }
            CheckSightingRepository lost =
                    alertDetectionQueries.sightingsOfLostGoods().with(CheckConcern.OUTSIDE);
            CheckSightingRepository testers =
                    alertDetectionQueries.sightingsOfTesters().with(CheckConcern.OUTSIDE);
            List<CheckSightingRepository.PartnerLot> lots =
                    Stream.concat(lost.lots().stream(), testers.lots().stream()).toList();
            lost.changeTo(CheckConcern.LOST);
            testers.delete();
            judgeAgain(lots, event.happenedAt());

            alertRecorder.replace(AlertKind.LOST_GOODS_CHECKED, resurfacedGoodsDetector.checked());
            alertRecorder.replace(AlertKind.LOST_GOODS_RECORDED, resurfacedGoodsDetector.recorded());
            alertDetectionQueries
                    .openAlertsOfTesters()
                    .forEach(alert -> alertRecorder.end(
                            alert.finding().kind(), alert.finding().subject()));
            return Result.DONE;
        });
    }

    private void excuse(TerritoryBackdatedEvent territory, long now) {
        CheckSightingRepository outside = alertDetectionQueries
                .sightingsSince(new PartyId(territory.party()), territory.from())
                .with(CheckConcern.OUTSIDE);
        CheckSightingRepository fitting = outside.inAreas(outside.places(Integer.MAX_VALUE).stream()
                .filter(place -> AreaHierarchy.overlap(territory.areas(), place))
                .toList());
        List<CheckSightingRepository.PartnerLot> lots = fitting.lots();
        fitting.abroad().delete();
        fitting.changeTo(CheckConcern.NONE);
        judgeAgain(lots, now);
    }

    private void judgeAgain(List<CheckSightingRepository.PartnerLot> lots, long now) {
        AlertThresholds thresholds = alertThresholdRepository.find();
        List<String> subjects = lots.stream()
                .flatMap(lot -> Stream.of(lot.holder().value(), SightingFindingFactory.subject(lot)))
                .toList();
        Set<PartyId> holders =
                lots.stream().map(CheckSightingRepository.PartnerLot::holder).collect(Collectors.toSet());
        List<Alert> concerned = alertDetectionQueries.openDiversions().stream()
                .filter(alert -> alert.finding().destination().isPresent()
                        ? holders.contains(alert.finding().partner())
                        : subjects.contains(alert.finding().subject()))
                .toList();
        for (Alert alert : concerned) {
            diversionDetector
                    .again(alert.finding(), thresholds, now)
                    .ifPresentOrElse(
                            finding -> alertRecorder.raise(finding),
                            () -> alertRecorder.end(
                                    AlertKind.DIVERSION, alert.finding().subject()));
        }
    }
}
