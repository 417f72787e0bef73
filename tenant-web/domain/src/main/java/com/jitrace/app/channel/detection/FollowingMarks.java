package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.RaisingAlerts;
import com.jitrace.app.consumer.scananalysis.AlertThresholdRepository;
import com.jitrace.app.consumer.scananalysis.Concern;
import com.jitrace.app.consumer.scananalysis.SightingRepository;
import com.jitrace.app.geo.Areas;
import com.jitrace.app.goods.mark.GoodsMarked;
import com.jitrace.app.governance.territory.TerritoryBackdated;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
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
class FollowingMarks implements Subscriber {
    private final Databases databases;
    private final RaisingAlerts raising;
    private final DetectionQueries detectionQueries;
    private final Diversions.Factory diversionsFactory;
    private final LossFindings lossFindings;
    private final AlertThresholdRepository alertThresholdRepository;
    private final SightingRepository.Factory sightingRepositoryFactory;

    @Inject
    FollowingMarks(
            Databases databases,
            RaisingAlerts raising,
            DetectionQueries detectionQueries,
            Diversions.Factory diversionsFactory,
            LossFindings lossFindings,
            AlertThresholdRepository alertThresholdRepository,
            SightingRepository.Factory sightingRepositoryFactory) {
        this.databases = databases;
        this.raising = raising;
        this.detectionQueries = detectionQueries;
        this.diversionsFactory = diversionsFactory;
        this.lossFindings = lossFindings;
        this.alertThresholdRepository = alertThresholdRepository;
        this.sightingRepositoryFactory = sightingRepositoryFactory;
    }

    @Override
    public String name() {
        return "marked-goods";
    }

    @Override
    public Set<String> types() {
        return Set.of(GoodsMarked.TYPE, TerritoryBackdated.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        return databases.inTransaction(organisation, () -> {
            if (event.type().equals(TerritoryBackdated.TYPE)) {
                excuse(
                        diversionsFactory.create(alertThresholdRepository.find(), event.happenedAt()),
                        event.as(TerritoryBackdated.class));
                return Result.DONE;
            }
            SightingRepository lost = detectionQueries.sightingsOfLostGoods().with(Concern.OUTSIDE);
            SightingRepository testers = sightingRepositoryFactory.ofTesters().with(Concern.OUTSIDE);
            List<SightingRepository.PartnerLot> lots =
                    Stream.concat(lost.lots().stream(), testers.lots().stream()).toList();
            lost.changeTo(Concern.LOST);
            testers.delete();
            judgeAgain(diversionsFactory.create(alertThresholdRepository.find(), event.happenedAt()), lots);

            raising.replace(AlertKind.LOST_GOODS_CHECKED, lossFindings.checked());
            raising.replace(AlertKind.LOST_GOODS_RECORDED, lossFindings.recorded());
            detectionQueries
                    .openAlertsOfTesters()
                    .forEach(alert ->
                            raising.end(alert.finding().kind(), alert.finding().subject()));
            return Result.DONE;
        });
    }

    private void excuse(Diversions diversions, TerritoryBackdated territory) {
        SightingRepository outside = detectionQueries
                .sightingsSince(territory.party(), territory.from())
                .with(Concern.OUTSIDE);
        SightingRepository fitting = outside.inAreas(outside.places(Integer.MAX_VALUE).stream()
                .filter(place -> Areas.overlap(territory.areas(), place))
                .toList());
        List<SightingRepository.PartnerLot> lots = fitting.lots();
        fitting.abroad().delete();
        fitting.changeTo(Concern.NONE);
        judgeAgain(diversions, lots);
    }

    private void judgeAgain(Diversions diversions, List<SightingRepository.PartnerLot> lots) {

        List<String> subjects = lots.stream()
                .flatMap(lot -> Stream.of(lot.holder(), SightingFindings.subject(lot)))
                .toList();
        Set<String> holders =
                lots.stream().map(SightingRepository.PartnerLot::holder).collect(Collectors.toSet());
        List<Alert> concerned = detectionQueries.openDiversions().stream()
                .filter(alert -> alert.finding().destination().isPresent()
                        ? holders.contains(alert.finding().partner())
                        : subjects.contains(alert.finding().subject()))
                .toList();
        for (Alert alert : concerned) {
            diversions
                    .again(alert.finding())
                    .ifPresentOrElse(
                            finding -> raising.raise(finding),
                            () -> raising.end(
                                    AlertKind.DIVERSION, alert.finding().subject()));
        }
    }
}
