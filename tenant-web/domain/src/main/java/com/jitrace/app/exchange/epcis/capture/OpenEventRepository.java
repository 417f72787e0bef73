package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.DocumentLimits;
import com.jitrace.app.exchange.epcis.format.EventFault;
import com.jitrace.app.exchange.epcis.format.KeptEvent;
import com.jitrace.app.exchange.epcis.step.EventHold;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.exchange.epcis.store.LongRowRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** The events that wait or were refused, after their captures have ended; in the caller's session. */
@Dependent
class OpenEventRepository {
    private static final int REASONS_MAX = 5;

    private static final int EVENTS_MAX = 2_000;

    static final Sql DUE_AT = Sql.of("IF(seen_height < (?), soon_at, late_at)", CaptureQueries.HEIGHT);

    record ListedCapture(long capture, int refused, boolean urgent) {}

    static final String HOLD_COLUMNS = "place, code, detail, cause, subject, rest";

    /** Refused events count against no other limit. */
    private static final long REFUSED_CHARACTERS_MAX = 200_000_000;

    /** One capture's row of an event; an event that was sent again has several. */
    record OpenEvent(long capture, String key, EventHold hold) {}

    private final Session session;

    private final HandlingOpenEvents handlingOpenEvents;
    private final LongRowRepository longRowRepository;

    @Inject
    OpenEventRepository(Session session, HandlingOpenEvents handlingOpenEvents, LongRowRepository longRowRepository) {

        this.session = session;

        this.handlingOpenEvents = handlingOpenEvents;
        this.longRowRepository = longRowRepository;
    }

    static List<Object> values(long capture, EventHold hold) {
        return List.of(
                capture,
                hold.place(),
                hold.fault().code(),
                hold.fault().detail(),
                hold.cause().name(),
                hold.subject(),
                String.join("\n", hold.rest()));
    }

    EventHold hold(ResultSet row) throws SQLException {
        return new EventHold(
                EpcisCaptureRepository.fault(row),
                EventHold.Cause.valueOf(row.getString(4)),
                row.getString(5),
                row.getString(6).lines().toList());
    }

    List<OpenEvent> where(Sql rest) {
        return Sql.of("SELECT " + HOLD_COLUMNS + ", capture, event_key FROM epcis_open WHERE ?", rest)
                .list(session, row -> new OpenEvent(row.getLong("capture"), row.getString("event_key"), hold(row)));
    }

    /** The rows of these events, and of those that they declare wrong. */
    List<OpenEvent> of(Collection<KeptEvent> events) {
        return where(Sql.of("TRUE LIMIT 1")).isEmpty()
                ? List.of()
                : where(Sql.of(
                        "event_key IN (?)",
                        events.stream()
                                .flatMap(event -> Stream.of(event.key(), KeptEvent.key(event.id(), false)))
                                .distinct()
                                .toList()));
    }

    /** The units that other events than these wait to fill. */
    Set<String> unfilledUnits(Set<String> keys) {
        return Set.copyOf(Sql.of(
                        "SELECT DISTINCT subject FROM epcis_open WHERE ?",
                        Sql.of("subject > '' AND cause = 'EARLIER_EVENT'")
                                .andIf(!keys.isEmpty(), "event_key NOT IN (?)", keys))
                .texts(session));
    }

    boolean hasRoomForRefused() {
        return Sql.of("SELECT SUM(characters) FROM epcis_open WHERE cause = 'REFUSED'")
                        .number(session)
                < REFUSED_CHARACTERS_MAX;
    }

    /** The earlier rows of a waiting event become copies without its text. */
    void add(OpenCapture capture, List<EventHold> holds, Map<Integer, KeptEvent> events, long now) {
        List<List<Object>> rows = new ArrayList<>();
        List<String> waiting = new ArrayList<>();
        for (EventHold hold : holds) {
            KeptEvent event = Objects.requireNonNull(events.get(hold.place()));
            List<Object> row = new ArrayList<>(values(capture.number, hold));
            row.addAll(List.of(
                    event.text(),
                    event.id(),
                    event.hash(),
                    event.declaresError(),
                    event.key(),
                    event.text().length(),
                    capture.account,
                    now,
                    hold.cause().isRetried(),
                    capture.seenHeight,
                    now + RetryingEvents.PAUSE_MAX.toMillis()));
            rows.add(row);
            if (!hold.refuses()) {
                waiting.add(event.key());
            }
        }
        Sql.of("UPDATE epcis_open SET is_copy = TRUE, retried = FALSE, body = '' WHERE event_key IN (?)", waiting)
                .execute(session);
        longRowRepository.insert(
                "REPLACE INTO epcis_open (capture, " + HOLD_COLUMNS + ", " + EpcisEventRepository.KEPT_COLUMNS
                        + ", event_key, characters, account_id, held_at, retried, seen_height, late_at)",
                rows);
    }

    /** Gives a row the reason that a later run has found. */
    void update(OpenEvent row, EventHold hold) {
        if (!row.hold().fault().detail().equals(hold.fault().detail())
                || row.hold().cause() != hold.cause()
                || !row.hold().rest().equals(hold.rest())) {
            Sql.of(
                            "UPDATE epcis_open SET code = ?, detail = ?, cause = ?, subject = ?, rest = ?, retried = retried AND ? WHERE capture = ? AND place = ?",
                            hold.fault().code(),
                            hold.fault().detail(),
                            hold.cause().name(),
                            hold.subject(),
                            String.join("\n", hold.rest()),
                            hold.cause().isRetried(),
                            row.capture(),
                            row.hold().place())
                    .execute(session);
        }
    }

    void delete(List<OpenEvent> rows) {
        byCapture(rows)
                .forEach((capture, some) -> Sql.of(
                                "DELETE FROM epcis_open WHERE capture = ? AND place IN (?)",
                                capture,
                                some.stream().map(row -> row.hold().place()).toList())
                        .execute(session));
    }

    /** Ends the wait, and tells the rows' captures. An event that had moved a part of its goods is counted already. */
    void close(List<OpenEvent> rows, boolean moved, Function<OpenEvent, List<EventFault>> remarks, long now) {
        byCapture(rows).forEach((number, some) -> {
            EpcisCaptureRepository capture = new EpcisCaptureRepository(this, longRowRepository, session, number);
            capture.set(
                    moved ? "events_moved = events_moved + ?" : "events_noted = events_noted + ?",
                    some.stream().filter(row -> row.hold().rest().isEmpty()).count());
            capture.warn(
                    some.stream()
                            .flatMap(row -> remarks.apply(row).stream()
                                    .map(remark -> new EventFault(row.hold().place(), remark.code(), remark.detail())))
                            .toList(),
                    now);
        });
        delete(rows);
    }

    private static Map<Long, List<OpenEvent>> byCapture(List<OpenEvent> rows) {
        return rows.stream().collect(Collectors.groupingBy(OpenEvent::capture));
    }

    HandlingOpenEvents.OpenDocument openDocument(ListedCapture open) {
        EpcisCaptureRepository rows = new EpcisCaptureRepository(this, longRowRepository, session, open.capture());
        return new HandlingOpenEvents.OpenDocument(
                rows.read(1),
                open.refused(),
                open.urgent(),
                this.where(Sql.of(
                                "capture = ? AND code <> '' ORDER BY retried, place LIMIT ?",
                                rows.number(),
                                REASONS_MAX))
                        .stream()
                        .map(OpenEventRepository.OpenEvent::hold)
                        .toList(),
                handlingOpenEvents.unlisted(rows));
    }

    /** The keys of those that are due, and then of others on which they may depend. */
    List<String> chooseForRetry(String account, long now) {
        List<String> keys = new ArrayList<>();
        long characters = 0;
        for (Map.Entry<String, Integer> event : Sql.of(
                        "SELECT event_key, characters FROM epcis_open WHERE retried = TRUE AND account_id = ? ORDER BY ? > ?, tries, capture, place LIMIT ?",
                        account,
                        DUE_AT,
                        now,
                        EVENTS_MAX)
                .list(session, row -> Map.entry(row.getString("event_key"), row.getInt("characters")))) {
            if (characters < DocumentLimits.DOCUMENT_BYTES_MAX / 4) {
                keys.add(event.getKey());
            }
            characters += event.getValue();
        }
        return keys;
    }

    List<String> unlistedSubjects(long number) {
        return Sql.of(
                        "SELECT DISTINCT subject FROM epcis_open WHERE capture = ? AND cause = 'UNLISTED' ORDER BY 1",
                        number)
                .texts(session);
    }

    void deleteRefused(long number) {
        Sql.of("DELETE FROM epcis_open WHERE capture = ? AND cause = 'REFUSED'", number)
                .execute(session);
    }

    static List<OpenEvent> refusedOf(OpenEventRepository open, long number) {
        return open.where(Sql.of("capture = ? AND cause = 'REFUSED'", number));
    }

    static List<OpenEvent> waitingOf(OpenEventRepository open, long number) {
        return open.where(Sql.of(
                "cause <> 'REFUSED' AND event_key IN (SELECT event_key FROM epcis_open WHERE capture = ?)", number));
    }

    List<String> retriedSenders(long now) {
        Sql sender = Sql.of(
                "SELECT account_id FROM epcis_open WHERE retried = TRUE AND ? <= ? AND NOT EXISTS (SELECT 1 FROM epcis_capture WHERE "
                        + OpenCapture.IS_OPEN + ") LIMIT 1",
                DUE_AT,
                now);
        return sender.texts(session);
    }

    void stopRetrying(long now, Duration retriedFor) {
        Sql.of(
                        "UPDATE epcis_open SET retried = FALSE WHERE retried = TRUE AND held_at < ?",
                        now - retriedFor.toMillis())
                .execute(session);
    }
}
