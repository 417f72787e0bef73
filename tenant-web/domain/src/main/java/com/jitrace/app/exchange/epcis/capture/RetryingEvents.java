package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.KeptEvent;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.exchange.epcis.work.EpcisTask;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.hibernate.Session;

/** Runs waiting events again when the organisation's records have changed. Those of all documents run together, and so in the order of their times. */
@ApplicationScoped
class RetryingEvents implements EpcisTask {

    static final Duration PAUSE_MAX = Duration.ofMinutes(5);

    /** An older event might move goods that have come round again, so only a person runs it. */
    static final Duration RETRIED_FOR = Duration.ofDays(3);

    private static final Duration UNKNOWN_GOODS_PAUSE_MAX = Duration.ofHours(1);
    private static final Duration PAUSE_STEP = Duration.ofSeconds(15);
    private static final int TRIES_WITHOUT_PAUSE = 8;

    private final UnitOfWork unitOfWork;
    private final Session session;
    private final CaptureJobRepository captureJobRepository;
    private final EpcisCaptureRepository.Factory epcisCaptureRepositoryFactory;
    private final OpenEventRepository openEventRepository;

    @Inject
    RetryingEvents(
            UnitOfWork unitOfWork,
            Session session,
            CaptureJobRepository captureJobRepository,
            EpcisCaptureRepository.Factory epcisCaptureRepositoryFactory,
            OpenEventRepository openEventRepository) {
        this.unitOfWork = unitOfWork;
        this.session = session;
        this.captureJobRepository = captureJobRepository;
        this.epcisCaptureRepositoryFactory = epcisCaptureRepositoryFactory;
        this.openEventRepository = openEventRepository;
    }

    @Override
    public Sql dueAt() {
        return Sql.of("SELECT MIN(?) FROM epcis_open WHERE retried = TRUE", OpenEventRepository.DUE_AT);
    }

    @Override
    public Progress advance(OrganisationId organisation) {
        long now = unitOfWork.now();

        return unitOfWork.readDatabaseOf(organisation, () -> openEventRepository.retriedSenders(now)).stream()
                .findFirst()
                .map(account -> unitOfWork.inDatabaseOf(organisation, () -> start(account, now)))
                .orElse(Progress.IDLE);
    }

    /** If two web nodes start the same events, the second run finds them ended. */
    private Progress start(String account, long now) {
        openEventRepository.stopRetrying(now, RETRIED_FOR);
        Sql chosen = Sql.of("retried = TRUE AND event_key IN (?)", openEventRepository.chooseForRetry(account, now));
        Map<Integer, KeptEvent> events = new TreeMap<>();
        Sql.of(
                        "SELECT " + EpcisEventRepository.KEPT_COLUMNS
                                + " FROM epcis_open WHERE ? ORDER BY capture, place",
                        chosen)
                .list(session, EpcisEventRepository::kept)
                .forEach(event -> events.put(events.size() + 1, event));
        Sql.of(
                        "UPDATE epcis_open SET tries = tries + 1, seen_height = ?, late_at = ? + IF(cause = 'UNKNOWN_GOODS', ?, ?), soon_at = LEAST(late_at, ? + ? * IF(cause = 'UNKNOWN_GOODS', tries * tries - 1, tries - ?)) WHERE ?",
                        CaptureQueries.HEIGHT.number(session),
                        now,
                        UNKNOWN_GOODS_PAUSE_MAX.toMillis(),
                        PAUSE_MAX.toMillis(),
                        now,
                        PAUSE_STEP.toMillis(),
                        TRIES_WITHOUT_PAUSE,
                        chosen)
                .execute(session);
        epcisCaptureRepositoryFactory
                .create(captureJobRepository.insertAutomatic(unitOfWork.newId(), account, now))
                .add(events);
        return Progress.ADVANCED;
    }
}
