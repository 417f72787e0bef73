package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.exchange.epcis.format.LimitedEpcisDocumentStream;
import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.app.exchange.epcis.step.EpcisHoldReason;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.exchange.epcis.store.LargeRowInsertRepository;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.sync.readmodel.EntryFeedQueries;
import com.jitrace.app.sync.readmodel.ReadModelCursorRepository;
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
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** The events that wait or were refused, after their captures have ended; in the open database. */
@Dependent
class PendingEpcisEventRepository {
    private static final int REASONS_MAX = 5;

    private static final int EVENTS_MAX = 2_000;

    private static final Sql DUE_AT = Sql.of("IF(seen_height < (?), soon_at, late_at)", EntryFeedQueries.height());

    record ListedCapture(long capture, int refused, boolean urgent) {}

    static final String HOLD_COLUMNS = "place, code, detail, cause, subject, rest";

    /** Refused events count against no other limit. */
    private static final long REFUSED_CHARACTERS_MAX = 200_000_000;

    /** One capture's row of an event; an event that was sent again has several. */
    record OpenEvent(long capture, String key, EpcisHoldReason hold) {}

    private final Session session;

    private final LargeRowInsertRepository largeRowInsertRepository;
    private final EpcisCaptureRepository epcisCaptureRepository;
    private final ReadModelCursorRepository readModelCursorRepository;
    private final CaptureJobRepository captureJobRepository;

    @Inject
    PendingEpcisEventRepository(
            Session session,
            LargeRowInsertRepository largeRowInsertRepository,
            EpcisCaptureRepository epcisCaptureRepository,
            ReadModelCursorRepository readModelCursorRepository,
            CaptureJobRepository captureJobRepository) {

        this.session = session;

        this.largeRowInsertRepository = largeRowInsertRepository;
        this.epcisCaptureRepository = epcisCaptureRepository;
        this.readModelCursorRepository = readModelCursorRepository;
        this.captureJobRepository = captureJobRepository;
    }

    static List<Object> values(long capture, EpcisHoldReason hold) {
        return List.of(
                capture,
                hold.place(),
                hold.fault().code(),
                hold.fault().detail(),
                hold.cause().name(),
                hold.subject(),
                String.join("\n", hold.rest()));
    }

    static EpcisHoldReason hold(ResultSet row) throws SQLException {
        return new EpcisHoldReason(
                EpcisCaptureRepository.fault(row),
                EpcisHoldReason.Cause.valueOf(row.getString("cause")),
                row.getString("subject"),
                row.getString("rest").lines().toList());
    }

    private List<OpenEvent> where(Sql rest) {
        return Sql.of("SELECT " + HOLD_COLUMNS + ", capture, event_key FROM epcis_open WHERE ?", rest)
                .list(session, row -> new OpenEvent(row.getLong("capture"), row.getString("event_key"), hold(row)));
    }

    /** The rows of these events, and of those that they declare wrong. */
    List<OpenEvent> of(Collection<ValidatedEpcisEvent> events) {
        return where(Sql.of("TRUE LIMIT 1")).isEmpty()
                ? List.of()
                : where(Sql.of(
                        "event_key IN (?)",
                        events.stream()
                                .flatMap(event -> Stream.of(event.key(), ValidatedEpcisEvent.key(event.id(), false)))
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
    void add(
            RunningEpcisCapture capture,
            List<EpcisHoldReason> holds,
            Map<Integer, ValidatedEpcisEvent> events,
            long now) {
        List<List<Object>> rows = new ArrayList<>();
        List<String> waiting = new ArrayList<>();
        for (EpcisHoldReason hold : holds) {
            ValidatedEpcisEvent event = Objects.requireNonNull(events.get(hold.place()));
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
                    now + EpcisEventRetryTask.PAUSE_MAX.toMillis()));
            rows.add(row);
            if (!hold.refuses()) {
                waiting.add(event.key());
            }
        }
        Sql.of("UPDATE epcis_open SET is_copy = TRUE, retried = FALSE, body = '' WHERE event_key IN (?)", waiting)
                .execute(session);
        largeRowInsertRepository.insert(
                "REPLACE INTO epcis_open (capture, " + HOLD_COLUMNS + ", " + EpcisEventRepository.KEPT_COLUMNS
                        + ", event_key, characters, account_id, held_at, retried, seen_height, late_at)",
                rows);
    }

    /** Gives a row the reason that a later run has found. */
    void update(OpenEvent row, EpcisHoldReason hold) {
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
    void close(List<OpenEvent> rows, boolean moved, Function<OpenEvent, List<EpcisEventFault>> remarks, long now) {
        byCapture(rows).forEach((number, some) -> {
            long whole =
                    some.stream().filter(row -> row.hold().rest().isEmpty()).count();
            if (moved) {
                epcisCaptureRepository.countMoved(number, whole);
            } else {
                epcisCaptureRepository.countNoted(number, whole);
            }
            epcisCaptureRepository.warn(
                    number,
                    some.stream()
                            .flatMap(row -> remarks.apply(row).stream()
                                    .map(remark ->
                                            new EpcisEventFault(row.hold().place(), remark.code(), remark.detail())))
                            .toList(),
                    now);
        });
        delete(rows);
    }

    private static Map<Long, List<OpenEvent>> byCapture(List<OpenEvent> rows) {
        return rows.stream().collect(Collectors.groupingBy(OpenEvent::capture));
    }

    /** The first few reasons why a capture's events are open; those that need a person come first. */
    List<EpcisHoldReason> reasons(long capture) {
        return where(Sql.of("capture = ? AND code <> '' ORDER BY retried, place LIMIT ?", capture, REASONS_MAX))
                .stream()
                .map(OpenEvent::hold)
                .toList();
    }

    /** @param overdueBefore an event that has waited for an earlier one since before this time needs a person too */
    long countCapturesNeedingPerson(long overdueBefore) {
        return Sql.of(
                        "SELECT COUNT(DISTINCT capture) FROM epcis_open WHERE NOT is_copy AND ?",
                        needsPerson(overdueBefore))
                .number(session);
    }

    /** Those that need a person first, then the newest. */
    ListRows<ListedCapture> listCaptures(ListQuery query, long overdueBefore) {
        Sql documents = Sql.of(
                "(SELECT capture, SUM(cause = 'REFUSED') AS refused, MAX(?) AS urgent FROM epcis_open WHERE NOT is_copy GROUP BY capture) documents",
                needsPerson(overdueBefore));
        return new SqlList("capture", documents, "urgent DESC, capture DESC")
                .sortable("document", "capture")
                .sortable("state", "urgent")
                .read(session, query, rest -> Sql.of("SELECT * FROM ?", rest).list(session, ListedCapture.class));
    }

    private static Sql needsPerson(long overdueBefore) {
        return Sql.of(
                "(cause IN ('REFUSED', 'PERSON', 'UNLISTED') OR cause = 'EARLIER_EVENT' AND held_at < ?)",
                overdueBefore);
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
            if (characters < LimitedEpcisDocumentStream.DOCUMENT_BYTES_MAX / 4) {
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

    List<OpenEvent> refusedOf(long number) {
        return where(Sql.of("capture = ? AND cause = 'REFUSED'", number));
    }

    List<OpenEvent> waitingOf(long number) {
        return where(Sql.of(
                "cause <> 'REFUSED' AND event_key IN (SELECT event_key FROM epcis_open WHERE capture = ?)", number));
    }

    /** The sender of an event that is due; empty while a capture is open. */
    Optional<String> senderToRetry(long now) {
        return Sql.of("SELECT account_id FROM epcis_open WHERE retried = TRUE AND ? <= ? LIMIT 1", DUE_AT, now)
                .first(session, row -> row.getString("account_id"))
                .filter(sender -> captureJobRepository.countOpen() == 0);
    }

    long nextRetryAt() {
        return Sql.of("SELECT COALESCE(MIN(?), ?) FROM epcis_open WHERE retried = TRUE", DUE_AT, ScheduledTask.NEVER)
                .number(session);
    }

    /** Those with these keys that are still retried, in the order of their documents. */
    List<ValidatedEpcisEvent> retriedEvents(List<String> keys) {
        return Sql.of(
                        "SELECT " + EpcisEventRepository.KEPT_COLUMNS
                                + " FROM epcis_open WHERE retried = TRUE AND event_key IN (?) ORDER BY capture, place",
                        keys)
                .list(session, EpcisEventRepository::kept);
    }

    /** Counts a try, and sets the next: soon if the read model changes, and else late. */
    void countTry(List<String> keys, long now) {
        Sql.of(
                        """
                UPDATE epcis_open SET tries = tries + 1, seen_height = ?, late_at = ? + IF(cause = 'UNKNOWN_GOODS', ?, ?),
                  soon_at = LEAST(late_at, ? + ? * IF(cause = 'UNKNOWN_GOODS', tries * tries - 1, tries - ?))
                WHERE retried = TRUE AND event_key IN (?)""",
                        readModelCursorRepository.height(),
                        now,
                        EpcisEventRetryTask.UNKNOWN_GOODS_PAUSE_MAX.toMillis(),
                        EpcisEventRetryTask.PAUSE_MAX.toMillis(),
                        now,
                        EpcisEventRetryTask.PAUSE_STEP.toMillis(),
                        EpcisEventRetryTask.TRIES_WITHOUT_PAUSE,
                        keys)
                .execute(session);
    }

    void stopRetrying(long now, Duration retriedFor) {
        Sql.of(
                        "UPDATE epcis_open SET retried = FALSE WHERE retried = TRUE AND held_at < ?",
                        now - retriedFor.toMillis())
                .execute(session);
    }
}
