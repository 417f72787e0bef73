package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRecorder;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.consumer.scananalysis.CheckHistory;
import com.jitrace.app.consumer.scananalysis.CheckHistoryRepository;
import com.jitrace.app.consumer.scananalysis.CodeSuspectedEvent;
import com.jitrace.app.consumer.scananalysis.ScoreCause;
import com.jitrace.app.consumer.scananalysis.SuspicionLevel;
import com.jitrace.app.consumer.scananalysis.SuspicionScore;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.MovementOnBehalfDetector;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Raises an alert for each code whose score has reached the brand's threshold, and keeps its figures current. */
@ApplicationScoped
class SuspectedCodeAlertListener implements DomainEventListener {
    /** One day adds too few points for amber, but so many checks or regions are no dinner party. */
    private static final int MEDIUM_FROM_CHECKS = 20;

    private static final int MEDIUM_FROM_REGIONS = 4;

    /** A keen owner makes many checks too, but seldom two on one day. */
    private static final int MEDIUM_FROM_FURTHER_CHECKS = 4;

    private static final int MEDIUM_FROM_SOURCES = 10;

    /** One of them may be hostile, and one the item's honest buyer. */
    private static final int CORROBORATED_FROM_SOURCES = 3;

    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final AlertRecorder alertRecorder;
    private final AlertNameQueries alertNameQueries;
    private final CheckHistoryRepository checkHistoryRepository;

    @Inject
    SuspectedCodeAlertListener(
            Databases databases,
            ReadModelQueries readModelQueries,
            AlertRecorder alertRecorder,
            AlertNameQueries alertNameQueries,
            CheckHistoryRepository checkHistoryRepository) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.alertRecorder = alertRecorder;
        this.alertNameQueries = alertNameQueries;
        this.checkHistoryRepository = checkHistoryRepository;
    }

    @Override
    public String name() {
        return "suspected-codes";
    }

    @Override
    public Set<String> types() {
        return Set.of(CodeSuspectedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        CodeSuspectedEvent code = event.as(CodeSuspectedEvent.class);
        databases.inTransaction(
                organisation,
                () -> finding(new BatchRef(code.batch()), code.item(), event.happenedAt())
                        .map(finding -> alertRecorder.raise(finding)));
        return Result.DONE;
    }

    /** Empty when the brand has marked the code since the event. */
    private Optional<AlertFinding> finding(BatchRef ref, int index, long time) {
        CheckHistory history = checkHistoryRepository.of(ref, index, time);
        if (history.score().level() == SuspicionLevel.NONE || !history.mark().isWatched()) {
            return Optional.empty();
        }

        ItemState state = readModelQueries.state(ref, index);
        boolean sold =
                state.status().equals(ItemState.SOLD) && history.sinceSale().checks() > 0;
        int checks = sold ? history.sinceSale().checks() : history.checks();

        AlertFinding finding = new AlertFinding(
                sold ? AlertKind.CHECKS_AFTER_SALE : AlertKind.COPY,
                // after a mark the score restarts, and so does the alert
                ref + "/" + index + " " + history.markedAt(),
                strength(history, checks, checkHistoryRepository.furtherChecksOfDays(ref, index)),
                alertNameQueries.partner(dealer(ref, index, state)),
                new AlertFinding.Goods(
                        alertNameQueries.product(ref).orElse(ProductId.NONE),
                        alertNameQueries.lot(state.lot()),
                        ref,
                        index),
                new AlertFinding.Extent(1, checks, checkHistoryRepository.places(ref, index)),
                reasons(history.score()));
        boolean corroborated =
                finding.strength() != AlertStrength.WEAK || history.sources() >= CORROBORATED_FROM_SOURCES;
        return Optional.of(corroborated ? finding : finding.uncorroborated());
    }

    /** After a buyer's registration or a reported sale, the record has the brand in the place of a dealer that records nothing. */
    private PartyId dealer(BatchRef ref, int index, ItemState state) {
        if (!state.status().equals(ItemState.SOLD)) {
            return state.custody().holder();
        }
        List<ItemJourneyStep> way = readModelQueries.journey(ref, index);
        for (int at = way.size() - 1; at >= 0; at--) {
            if (way.get(at).prior().status().equals(ItemState.RELEASED)) {
                PartyId reported = new MovementOnBehalfDetector(way).partner(at);
                return reported.isEmpty() ? way.get(at).prior().custody().holder() : reported;
            }
        }
        return state.custody().holder();
    }

    private static AlertStrength strength(CheckHistory history, int checks, long furtherChecks) {
        if (history.score().level() != SuspicionLevel.ALERT) {
            return AlertStrength.STRONG;
        }
        return (checks >= MEDIUM_FROM_CHECKS
                                && furtherChecks >= MEDIUM_FROM_FURTHER_CHECKS
                                && history.sources() >= MEDIUM_FROM_SOURCES)
                        || history.regions().size() >= MEDIUM_FROM_REGIONS
                ? AlertStrength.MEDIUM
                : AlertStrength.WEAK;
    }

    private static List<AlertFinding.Reason> reasons(SuspicionScore score) {
        List<AlertFinding.Reason> reasons = new ArrayList<>();
        for (ScoreCause cause : ScoreCause.values()) {
            long points = Math.round(score.points(cause));
            if (points > 0) {
                reasons.add(new AlertFinding.Reason(cause.id(), points));
            }
        }
        if (score.crowdedDays() > 0) {
            reasons.add(new AlertFinding.Reason("crowded-days", score.crowdedDays()));
        }
        reasons.add(new AlertFinding.Reason("level-" + score.level().name().toLowerCase(Locale.ROOT), ""));
        return reasons;
    }
}
