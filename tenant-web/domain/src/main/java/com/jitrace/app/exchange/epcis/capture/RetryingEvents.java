package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.DocumentLimits;
import com.jitrace.app.exchange.epcis.format.KeptEvent;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.exchange.epcis.work.EpcisTask;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.hibernate.Session;

/** Runs waiting events again when the organisation's records have changed. Those of all documents run together, and so in the order of their times. */
@ApplicationScoped
class RetryingEvents implements EpcisTask {
    static final Sql HEIGHT = Sql.of("SELECT height FROM rm_cursor");
    static final Duration PAUSE_MAX = Duration.ofMinutes(5);

    /** An older event might move goods that have come round again, so only a person runs it. */
    static final Duration RETRIED_FOR = Duration.ofDays(3);

    private static final Duration UNKNOWN_GOODS_PAUSE_MAX = Duration.ofHours(1);
    private static final Duration PAUSE_STEP = Duration.ofSeconds(15);
    private static final int TRIES_WITHOUT_PAUSE = 8;
    private static final int EVENTS_MAX = 2_000;
    private static final Sql DUE_AT = Sql.of("IF(seen_height < (?), soon_at, late_at)", HEIGHT);

    private final UnitOfWork unitOfWork;

    @Inject
    RetryingEvents(UnitOfWork unitOfWork) {
        this.unitOfWork = unitOfWork;
    }

    @Override
    public Sql dueAt() {
        return Sql.of("SELECT MIN(?) FROM epcis_open WHERE retried = TRUE", DUE_AT);
    }

    @Override
    public Progress advance(OrganisationId organisation) {
        long now = unitOfWork.now();
        Sql sender = Sql.of(
                "SELECT account_id FROM epcis_open WHERE retried = TRUE AND ? <= ? AND NOT EXISTS (SELECT 1 FROM epcis_capture WHERE "
                        + OpenCapture.IS_OPEN + ") LIMIT 1",
                DUE_AT,
                now);
        return unitOfWork.readDatabaseOf(organisation, sender::texts).stream()
                .findFirst()
                .map(account -> unitOfWork.inDatabaseOf(organisation, session -> start(session, account, now)))
                .orElse(Progress.IDLE);
    }

    /** If two web nodes start the same events, the second run finds them ended. */
    private Progress start(Session session, String account, long now) {
        Sql.of(
                        "UPDATE epcis_open SET retried = FALSE WHERE retried = TRUE AND held_at < ?",
                        now - RETRIED_FOR.toMillis())
                .execute(session);
        Sql chosen = Sql.of("retried = TRUE AND event_key IN (?)", choose(session, account, now));
        Map<Integer, KeptEvent> events = new TreeMap<>();
        Sql.of("SELECT " + EpcisEventRepository.KEPT_COLUMNS + " FROM epcis_open WHERE ? ORDER BY capture, place", chosen)
                .list(session, EpcisEventRepository::kept)
                .forEach(event -> events.put(events.size() + 1, event));
        Sql.of(
                        "UPDATE epcis_open SET tries = tries + 1, seen_height = ?, late_at = ? + IF(cause = 'UNKNOWN_GOODS', ?, ?), soon_at = LEAST(late_at, ? + ? * IF(cause = 'UNKNOWN_GOODS', tries * tries - 1, tries - ?)) WHERE ?",
                        HEIGHT.number(session),
                        now,
                        UNKNOWN_GOODS_PAUSE_MAX.toMillis(),
                        PAUSE_MAX.toMillis(),
                        now,
                        PAUSE_STEP.toMillis(),
                        TRIES_WITHOUT_PAUSE,
                        chosen)
                .execute(session);
        new EpcisCaptureRepository(
                        session,
                        Sql.of(
                                        "INSERT INTO epcis_capture (id, account_id, on_error, state, created_at, automatic) VALUES (?, ?, 'PROCEED', 'NEW', ?, TRUE)",
                                        unitOfWork.newId(),
                                        account,
                                        now)
                                .insertedId(session))
                .add(events);
        return Progress.ADVANCED;
    }

    /** The keys of those that are due, and then of others on which they may depend. */
    private static List<String> choose(Session session, String account, long now) {
        List<String> keys = new ArrayList<>();
        long characters = 0;
        for (Map.Entry<String, Integer> event : Sql.of(
                        "SELECT event_key, characters FROM epcis_open WHERE retried = TRUE AND account_id = ? ORDER BY ? > ?, tries, capture, place LIMIT ?",
                        account,
                        DUE_AT,
                        now,
                        EVENTS_MAX)
                .list(session, row -> Map.entry(row.getString(1), row.getInt(2)))) {
            if (characters < DocumentLimits.DOCUMENT_BYTES_MAX / 4) {
                keys.add(event.getKey());
            }
            characters += event.getValue();
        }
        return keys;
    }
}
