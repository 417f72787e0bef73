package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.channel.alert.RaisingAlerts;
import com.jitrace.app.consumer.scananalysis.Concern;
import com.jitrace.app.consumer.scananalysis.SightingRepository;
import com.jitrace.app.consumer.scananalysis.Thresholds;
import com.jitrace.app.geo.Areas;
import com.jitrace.app.goods.mark.GoodsMarked;
import com.jitrace.app.goods.mark.GoodsMarkRepository;
import com.jitrace.app.governance.territory.TerritoryBackdated;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Judges earlier checks again when the brand has marked goods or corrected a territory: stolen goods abroad are no diversion by their receiver, and a tester is no copy. */
@ApplicationScoped
class FollowingMarks implements Subscriber {
    private final Databases databases;
    private final RaisingAlerts raising;

    @Inject
    FollowingMarks(Databases databases, RaisingAlerts raising) {
        this.databases = databases;
        this.raising = raising;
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
        return databases.of(organisation, session -> {
            if (event.type().equals(TerritoryBackdated.TYPE)) {
                excuse(
                        new Diversions(session, Thresholds.of(session), event.happenedAt()),
                        event.as(TerritoryBackdated.class));
                return Result.DONE;
            }
            SightingRepository lost = new SightingRepository(session, SightingRepository.among(GoodsMarkRepository.lostItems())).with(Concern.OUTSIDE);
            SightingRepository testers = SightingRepository.ofTesters(session).with(Concern.OUTSIDE);
            List<SightingRepository.PartnerLot> lots =
                    Stream.concat(lost.lots().stream(), testers.lots().stream()).toList();
            lost.changeTo(Concern.LOST);
            testers.delete();
            judgeAgain(new Diversions(session, Thresholds.of(session), event.happenedAt()), lots);

            raising.replace(session, AlertKind.LOST_GOODS_CHECKED, new LossFindings(session).checked());
            raising.replace(session, AlertKind.LOST_GOODS_RECORDED, new LossFindings(session).recorded());
            new AlertRepository(session)
                    .open(Sql.of(
                            "a.kind IN (?) AND ?",
                            List.of(AlertKind.COPY.name(), AlertKind.CHECKS_AFTER_SALE.name()),
                            GoodsMarkRepository.isTester("a")))
                    .forEach(alert -> raising.end(
                            session, alert.finding().kind(), alert.finding().subject()));
            return Result.DONE;
        });
    }

    private void excuse(Diversions diversions, TerritoryBackdated territory) {
        SightingRepository outside = new SightingRepository(
                        diversions.session(),
                        Sql.of(
                                "holder = ? AND epoch_day >= ?",
                                territory.party(),
                                Duration.ofMillis(territory.from()).toDays()))
                .with(Concern.OUTSIDE);
        SightingRepository fitting = outside.and(
                SightingRepository.AREA + " IN (?)",
                outside.places(Integer.MAX_VALUE).stream()
                        .filter(place -> Areas.overlap(territory.areas(), place))
                        .toList());
        List<SightingRepository.PartnerLot> lots = fitting.lots();
        fitting.and("abroad").delete();
        fitting.changeTo(Concern.NONE);
        judgeAgain(diversions, lots);
    }

    private void judgeAgain(Diversions diversions, List<SightingRepository.PartnerLot> lots) {
        Session session = diversions.session();
        List<String> subjects = lots.stream()
                .flatMap(lot -> Stream.of(lot.holder(), SightingFindings.subject(lot)))
                .toList();
        Set<String> holders = lots.stream().map(SightingRepository.PartnerLot::holder).collect(Collectors.toSet());
        List<Alert> concerned = new AlertRepository(session)
                .open(Sql.of("a.kind = ?", AlertKind.DIVERSION.name())).stream()
                        .filter(alert -> alert.finding().destination().isPresent()
                                ? holders.contains(alert.finding().partner())
                                : subjects.contains(alert.finding().subject()))
                        .toList();
        for (Alert alert : concerned) {
            diversions
                    .again(alert.finding())
                    .ifPresentOrElse(
                            finding -> raising.raise(session, finding),
                            () -> raising.end(
                                    session,
                                    AlertKind.DIVERSION,
                                    alert.finding().subject()));
        }
    }
}
