package com.jitrace.app.channel.detection;

import com.jitrace.app.consumer.scananalysis.AlertThresholdRepository;
import com.jitrace.app.consumer.scananalysis.AlertThresholds;
import com.jitrace.app.consumer.scananalysis.DiversionDestinationQueries;
import com.jitrace.app.consumer.scananalysis.ScoreReplayQueries;
import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.StockQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Locale;

/** Lets a brand try thresholds on its own history and save them. They hold from each code's next check on. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class AlertThresholdService {
    private static final int DRY_RUNS_AT_ONCE_MAX = 2;
    private static final long WAIT_MILLIS_MAX = 10_000;
    private static final MemoryWorkSlots SLOTS = new MemoryWorkSlots("dry runs", DRY_RUNS_AT_ONCE_MAX, WAIT_MILLIS_MAX);

    private final UnitOfWork unitOfWork;
    private final SecurityLog log;
    private final AlertDetectionQueries alertDetectionQueries;
    private final DiversionDetector diversionDetector;
    private final AlertThresholdRepository alertThresholdRepository;
    private final DiversionDestinationQueries diversionDestinationQueries;
    private final ScoreReplayQueries scoreReplayQueries;
    private final StockQueries stockQueries;

    @Inject
    AlertThresholdService(
            UnitOfWork unitOfWork,
            SecurityLog log,
            AlertDetectionQueries alertDetectionQueries,
            DiversionDetector diversionDetector,
            AlertThresholdRepository alertThresholdRepository,
            DiversionDestinationQueries diversionDestinationQueries,
            ScoreReplayQueries scoreReplayQueries,
            StockQueries stockQueries) {
        this.unitOfWork = unitOfWork;
        this.log = log;
        this.alertDetectionQueries = alertDetectionQueries;
        this.diversionDetector = diversionDetector;
        this.alertThresholdRepository = alertThresholdRepository;
        this.diversionDestinationQueries = diversionDestinationQueries;
        this.scoreReplayQueries = scoreReplayQueries;
        this.stockQueries = stockQueries;
    }

    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public AlertThresholds read() {
        return unitOfWork.inTransaction(alertThresholdRepository::find);
    }

    /** Changes nothing. The thresholds must have no {@link AlertThresholds#faults}; throws {@link com.jitrace.app.limit.NoFreeSlotException} beside too many others. */
    public ThresholdDryRun dryRun(AlertThresholds thresholds) {
        requireValid(thresholds);
        long today = Duration.ofMillis(unitOfWork.now()).toDays();
        try (var slot = SLOTS.take()) {
            return unitOfWork.inTransaction(() -> ThresholdDryRun.of(
                    alertDetectionQueries,
                    diversionDetector,
                    diversionDestinationQueries,
                    scoreReplayQueries,
                    stockQueries,
                    thresholds,
                    today));
        }
    }

    /** The thresholds must have no {@link AlertThresholds#faults}. */
    public void save(AlertThresholds thresholds) {
        requireValid(thresholds);
        SignedInUser who = unitOfWork.user();
        String values = String.format(
                Locale.ROOT,
                "%d/%d/%s %d/%d%%",
                thresholds.alertPoints(),
                thresholds.amberPoints(),
                thresholds.redByHand() ? "-" : AlertThresholds.RED_POINTS,
                thresholds.divertedItems(),
                thresholds.divertedPercent());
        unitOfWork.inTransaction(() -> {
            alertThresholdRepository.store(thresholds);
            log.recordInTransaction(who, SecurityEvent.Kind.THRESHOLDS_CHANGED, values);
            return true;
        });
    }

    private static void requireValid(AlertThresholds thresholds) {
        if (!thresholds.faults().isEmpty()) {
            throw new IllegalArgumentException("out of range: " + thresholds.faults());
        }
    }
}
