package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.app.exchange.epcis.work.EpcisTask;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Runs waiting events again when the organisation's records have changed. Those of all documents run together, and so in the order of their times. */
@ApplicationScoped
class EpcisEventRetryTask implements EpcisTask {

    static final Duration PAUSE_MAX = Duration.ofMinutes(5);

    /** An older event might move goods that have come round again, so only a person runs it. */
    static final Duration RETRIED_FOR = Duration.ofDays(3);

    static final Duration UNKNOWN_GOODS_PAUSE_MAX = Duration.ofHours(1);
    static final Duration PAUSE_STEP = Duration.ofSeconds(15);
    static final int TRIES_WITHOUT_PAUSE = 8;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final CaptureJobRepository captureJobRepository;
    private final EpcisCaptureRepository epcisCaptureRepository;
    private final PendingEpcisEventRepository pendingEpcisEventRepository;

    @Inject
    EpcisEventRetryTask(
            UnitOfWork unitOfWork,
            Databases databases,
            CaptureJobRepository captureJobRepository,
            EpcisCaptureRepository epcisCaptureRepository,
            PendingEpcisEventRepository pendingEpcisEventRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.captureJobRepository = captureJobRepository;
        this.epcisCaptureRepository = epcisCaptureRepository;
        this.pendingEpcisEventRepository = pendingEpcisEventRepository;
    }

    @Override
    public Progress advance(OrganisationId organisation) {
        long now = unitOfWork.now();

        return databases
                .readOnly(organisation, () -> pendingEpcisEventRepository.senderToRetry(now))
                .map(account -> databases.inTransaction(organisation, () -> start(account, now)))
                .orElse(Progress.IDLE);
    }

    /** If two web nodes start the same events, the second run finds them ended. */
    private Progress start(String account, long now) {
        pendingEpcisEventRepository.stopRetrying(now, RETRIED_FOR);
        List<String> keys = pendingEpcisEventRepository.chooseForRetry(account, now);
        Map<Integer, ValidatedEpcisEvent> events = new TreeMap<>();
        pendingEpcisEventRepository.retriedEvents(keys).forEach(event -> events.put(events.size() + 1, event));
        pendingEpcisEventRepository.countTry(keys, now);
        epcisCaptureRepository.add(captureJobRepository.insertAutomatic(unitOfWork.newId(), account, now), events);
        return Progress.ADVANCED;
    }
}
