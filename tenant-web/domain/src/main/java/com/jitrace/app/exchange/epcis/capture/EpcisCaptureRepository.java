package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.app.exchange.epcis.step.EpcisEventStep;
import com.jitrace.app.exchange.epcis.step.EpcisHoldReason;
import com.jitrace.app.exchange.epcis.step.EpcisStepPlan;
import com.jitrace.app.exchange.epcis.step.NoMovementReason;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.exchange.epcis.store.LargeRowInsertRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Reads and writes the rows of a capture, which each method names by its number, in the caller's transaction. */
@Dependent
class EpcisCaptureRepository {
    private static final int RANGE_PLACES_MIN = 32;

    private final LargeRowInsertRepository largeRowInsertRepository;
    private final Session session;

    @Inject
    EpcisCaptureRepository(LargeRowInsertRepository largeRowInsertRepository, Session session) {
        this.largeRowInsertRepository = largeRowInsertRepository;
        this.session = session;
    }

    Optional<Long> numberOf(String id) {
        return Sql.of("SELECT number FROM epcis_capture WHERE id = ?", Sql.ascii(id))
                .first(session, row -> row.getLong("number"));
    }

    EpcisCapture read(long number, int errorsMax) {
        return Sql.of(
                        "SELECT id, on_error, created_at, finished_at, events_stored, events_moved, events_repeated, EXISTS (SELECT 1 FROM epcis_anchor a WHERE a.capture = c.id AND a.batch_id <> '') AS committed, (SELECT COUNT(*) FROM epcis_open o WHERE o.capture = c.number AND o.cause <> 'REFUSED') AS waiting, events_noted FROM epcis_capture c WHERE number = ?",
                        number)
                .list(
                        session,
                        row -> new EpcisCapture(
                                row.getString("id"),
                                EpcisCapture.OnError.valueOf(row.getString("on_error")),
                                row.getLong("created_at"),
                                row.getLong("finished_at"),
                                row.getInt("events_stored"),
                                row.getInt("events_moved"),
                                row.getInt("events_repeated"),
                                row.getInt("waiting"),
                                row.getInt("events_noted"),
                                row.getBoolean("committed"),
                                faults(number, true, errorsMax),
                                Stream.concat(
                                                waits(number, errorsMax).stream(),
                                                faults(number, false, errorsMax).stream())
                                        .limit(errorsMax)
                                        .toList(),
                                notes(number)))
                .getFirst();
    }

    private List<EpcisEventFault> faults(long number, boolean refuses, int rowsMax) {
        return Sql.of(
                        "SELECT place, code, detail FROM epcis_fault WHERE capture = ? AND refuses = ? AND code NOT LIKE ? ORDER BY place, code LIMIT ?",
                        number,
                        refuses,
                        NoMovementReason.PREFIX + "%",
                        rowsMax)
                .list(session, EpcisCaptureRepository::fault);
    }

    private List<EpcisEventFault> waits(long number, int rowsMax) {
        return Sql.of(
                        "SELECT place, code, CONCAT('The event waits. ', detail) AS detail FROM epcis_open WHERE capture = ? AND cause <> 'REFUSED' ORDER BY place LIMIT ?",
                        number,
                        rowsMax)
                .list(session, EpcisCaptureRepository::fault);
    }

    private List<EpcisCapture.StoredReason> notes(long number) {
        return Sql.of(
                        "SELECT MIN(place) AS place, code, MIN(detail) AS detail, COUNT(*) AS events FROM epcis_fault WHERE capture = ? AND code LIKE ? GROUP BY code ORDER BY 1",
                        number,
                        NoMovementReason.PREFIX + "%")
                .list(session, row -> new EpcisCapture.StoredReason(fault(row), row.getInt("events")));
    }

    /** Warnings and notes, by the place of their event. */
    Map<Integer, List<EpcisEventFault>> remarks(long number) {
        return Sql.of("SELECT place, code, detail FROM epcis_fault WHERE capture = ? AND NOT refuses", number)
                .list(session, EpcisCaptureRepository::fault)
                .stream()
                .collect(Collectors.groupingBy(EpcisEventFault::event));
    }

    boolean isStored(long number) {
        return Sql.of("SELECT COUNT(*) FROM epcis_capture WHERE number = ? AND state = 'STORED'", number)
                        .number(session)
                > 0;
    }

    Set<Integer> placesStoredBefore(long number) {
        return places(number, "epcis_pending", "stored_before");
    }

    Set<Integer> placesWithOpenStep(long number) {
        return places(number, "epcis_step", "state = 'OPEN'");
    }

    Set<Integer> placesWithDoneStep(long number) {
        return places(number, "epcis_step", "state = 'DONE'");
    }

    Set<Integer> placesWithUnfinishedStep(long number) {
        return places(number, "epcis_step", "state <> 'DONE'");
    }

    private Set<Integer> places(long number, String table, String condition) {
        return Set.copyOf(Sql.of("SELECT place FROM " + table + " WHERE capture = ? AND " + condition, number)
                .list(session, row -> row.getInt("place")));
    }

    List<String> keys(long number, List<EpcisEventStep> steps) {
        return Sql.of(
                        "SELECT event_id, declares_error FROM epcis_pending WHERE capture = ? AND ?",
                        number,
                        atPlacesOf(steps))
                .list(
                        session,
                        row -> ValidatedEpcisEvent.key(row.getString("event_id"), row.getBoolean("declares_error")));
    }

    void markStoredBefore(long number, Collection<Integer> places) {
        Sql.of("UPDATE epcis_pending SET stored_before = TRUE WHERE capture = ? AND place IN (?)", number, places)
                .execute(session);
    }

    boolean hasErrors(long number) {
        return !faults(number, true, 1).isEmpty();
    }

    void setRevision(long number, int revision) {
        set(number, "revision = ?", revision);
    }

    void countFailure(long number) {
        set(number, "failures = failures + 1");
    }

    /** Also counts a failure. */
    void awaitBatches(long number, Collection<String> batches, long until) {
        set(
                number,
                "awaited_batches = ?, awaited_until = ?, failures = failures + 1",
                String.join("\n", batches),
                until);
    }

    void markPlanned(long number, long repeatedEvents, long seenHeight) {
        set(
                number,
                "state = 'PLANNED', events_repeated = events_repeated + ?, seen_height = ?",
                repeatedEvents,
                seenHeight);
    }

    void countMoved(long number, long events) {
        set(number, "events_moved = events_moved + ?", events);
    }

    void countNoted(long number, long events) {
        set(number, "events_noted = events_noted + ?", events);
    }

    void markStored(long number, long storedEvents, long notedEvents) {
        set(
                number,
                "state = 'STORED', events_stored = events_stored + ?, events_noted = events_noted + ?",
                storedEvents,
                notedEvents);
    }

    void markEnded(long number, long now) {
        set(number, "state = 'ENDED', finished_at = ?", now);
    }

    /** Makes its open events pending again, to be run in this account's name. */
    void reopen(long number, String accountId) {
        Sql.of(
                        "INSERT INTO epcis_pending (capture, place, " + EpcisEventRepository.KEPT_COLUMNS
                                + ") SELECT capture, place, " + EpcisEventRepository.KEPT_COLUMNS
                                + " FROM epcis_open WHERE capture = ? AND NOT is_copy",
                        number)
                .execute(session);
        Sql.of("DELETE FROM epcis_open WHERE capture = ? AND cause = 'REFUSED'", number)
                .execute(session);
        // a malformed event is not kept, so its error stays
        Sql.of(
                        "DELETE FROM epcis_fault WHERE capture = ? AND (refuses AND code <> 'epcis.form' OR place IN (?))",
                        number,
                        places(number, "epcis_pending", "TRUE"))
                .execute(session);
        set(number, "state = 'NEW', finished_at = 0, failures = 0, account_id = ?", accountId);
    }

    private void set(long number, String columns, Object... values) {
        Sql.of("UPDATE epcis_capture SET ? WHERE number = ?", Sql.of(columns, values), number)
                .execute(session);
    }

    void add(long number, Map<Integer, ValidatedEpcisEvent> events) {
        List<List<Object>> rows = new ArrayList<>();
        events.forEach((place, event) ->
                rows.add(List.of(event.text(), event.id(), event.hash(), event.declaresError(), number, place)));
        largeRowInsertRepository.insert(
                "INSERT INTO epcis_pending (" + EpcisEventRepository.KEPT_COLUMNS + ", capture, place)", rows);
    }

    long pendingBytes(long number) {
        return Sql.of("SELECT COALESCE(SUM(LENGTH(body)), 0) FROM epcis_pending WHERE capture = ?", number)
                .number(session);
    }

    /** By their place in the document. */
    Map<Integer, ValidatedEpcisEvent> pending(long number) {
        return pending(number, Sql.of("TRUE"));
    }

    private Map<Integer, ValidatedEpcisEvent> pending(long number, Sql condition) {
        Map<Integer, ValidatedEpcisEvent> all = new TreeMap<>();
        Sql.of(
                "SELECT " + EpcisEventRepository.KEPT_COLUMNS + ", place FROM epcis_pending WHERE capture = ? AND ?",
                number,
                condition)
                .stream(session, row -> {
            all.put(row.getInt("place"), EpcisEventRepository.kept(row));
            return true;
        });
        return all;
    }

    /** The pending events that may have a position, and are neither refused nor waiting. */
    Map<Integer, ValidatedEpcisEvent> withPositions(long number) {
        return pending(
                number,
                Sql.of(
                        "(INSTR(CAST(body AS BINARY), 'geo:') > 0 OR INSTR(CAST(body AS BINARY), 'latitude') > 0)"
                                + " AND place NOT IN (SELECT place FROM epcis_hold WHERE capture = ?)",
                        number));
    }

    /** These remarks say more about their events than the notes so far. */
    void replaceNotes(long number, List<EpcisEventFault> remarks, long now) {
        if (!remarks.isEmpty()) {
            Sql.of(
                            "DELETE FROM epcis_fault WHERE capture = ? AND place IN (?) AND code LIKE ?",
                            number,
                            remarks.stream().map(EpcisEventFault::event).toList(),
                            NoMovementReason.PREFIX + "%")
                    .execute(session);
            warn(number, remarks, now);
        }
    }

    void addSteps(long number, List<EpcisStepPlan.Planned> steps) {
        largeRowInsertRepository.insert(
                "INSERT INTO epcis_step (capture, place, act, wave, step)",
                steps.stream()
                        .map(one -> List.of(
                                number,
                                one.step().place(),
                                one.step().kind().name(),
                                one.wave(),
                                one.step().text()))
                        .toList());
    }

    /** @param sending the revision at which they were sent together */
    List<EpcisEventStep> sentSteps(long number, int sending) {
        return steps(number, Sql.of("state = 'SENT' AND sending = ?", sending));
    }

    /** Those of the sent steps that have had all their tries. */
    List<EpcisEventStep> exhaustedSteps(long number, int sending, int triesMax) {
        return steps(number, Sql.of("state = 'SENT' AND sending = ? AND tries >= ?", sending, triesMax));
    }

    private List<EpcisEventStep> steps(long number, Sql condition) {
        return Sql.of("SELECT step FROM epcis_step WHERE capture = ? AND ? ORDER BY place", number, condition)
                .list(session, row -> EpcisEventStep.read(row.getString("step")));
    }

    List<EpcisEventStep> nextWave(long number) {
        return steps(
                number,
                Sql.of(
                        "state = 'OPEN' AND wave = ?",
                        Sql.of("SELECT MIN(wave) FROM epcis_step WHERE capture = ? AND state = 'OPEN'", number)
                                .number(session)));
    }

    void markStepsSent(long number, List<EpcisEventStep> steps, int sending) {
        setSteps(number, steps, "state = 'SENT', tries = tries + 1, sending = ?", sending);
    }

    void markStepsDone(long number, List<EpcisEventStep> steps) {
        setSteps(number, steps, "state = 'DONE'");
    }

    void reopenSteps(long number, List<EpcisEventStep> steps) {
        setSteps(number, steps, "state = 'OPEN'");
    }

    /** @param steps of one act */
    private void setSteps(long number, List<EpcisEventStep> steps, String columns, Object... values) {
        Sql.of(
                        "UPDATE epcis_step SET ? WHERE capture = ? AND act IN ('', ?) AND ?",
                        Sql.of(columns, values),
                        number,
                        steps.isEmpty() ? "" : steps.getFirst().kind().name(),
                        atPlacesOf(steps))
                .execute(session);
    }

    /** As ranges, because most events of a wave follow each other, and the database looks up each member of a list alone. */
    private static Sql atPlacesOf(List<EpcisEventStep> steps) {
        BitSet places = new BitSet();
        steps.forEach(step -> places.set(step.place()));
        List<Sql> conditions = new ArrayList<>();
        List<Integer> scattered = new ArrayList<>();
        int first = places.nextSetBit(0);
        while (first >= 0) {
            int end = places.nextClearBit(first);
            if (end - first >= RANGE_PLACES_MIN) {
                conditions.add(Sql.of("place BETWEEN ? AND ?", first, end - 1));
            } else {
                IntStream.range(first, end).forEach(scattered::add);
            }
            first = places.nextSetBit(end);
        }
        conditions.add(Sql.of("place IN (?)", scattered));
        return Sql.of("(?)", Sql.joined(" OR ", conditions));
    }

    /** Leaves these events out. */
    void refuse(long number, List<EpcisEventFault> errors, long now) {
        hold(number, errors.stream().map(EpcisHoldReason::refused).toList(), now);
    }

    /** Drops the steps of these events, unless they move a part of their goods. An event that is stored already cannot be refused, and waits for a person. */
    void hold(long number, List<EpcisHoldReason> found, long now) {
        if (found.isEmpty()) {
            return;
        }
        Set<Integer> stored = placesStoredBefore(number);
        List<EpcisHoldReason> holds = found.stream()
                .map(one -> one.refuses() && stored.contains(one.place())
                        ? new EpcisHoldReason(one.fault(), EpcisHoldReason.Cause.PERSON)
                        : one)
                .toList();
        note(
                number,
                true,
                holds.stream()
                        .filter(EpcisHoldReason::refuses)
                        .map(EpcisHoldReason::fault)
                        .toList(),
                now);
        largeRowInsertRepository.insert(
                "REPLACE INTO epcis_hold (capture, " + PendingEpcisEventRepository.HOLD_COLUMNS + ")",
                holds.stream()
                        .map(one -> PendingEpcisEventRepository.values(number, one))
                        .toList());
        Sql.of(
                        "DELETE FROM epcis_step WHERE capture = ? AND state <> 'DONE' AND place IN (?)",
                        number,
                        holds.stream()
                                .filter(one -> one.rest().isEmpty())
                                .map(EpcisHoldReason::place)
                                .toList())
                .execute(session);
    }

    Map<Integer, EpcisHoldReason> holds(long number) {
        return Sql.of(
                        "SELECT " + PendingEpcisEventRepository.HOLD_COLUMNS + " FROM epcis_hold WHERE capture = ?",
                        number)
                .list(session, PendingEpcisEventRepository::hold)
                .stream()
                .collect(Collectors.toMap(EpcisHoldReason::place, hold -> hold));
    }

    void delete(long number) {
        Sql.of("DELETE FROM epcis_fault WHERE capture = ?", number).execute(session);
        Sql.of("DELETE FROM epcis_capture WHERE number = ?", number).execute(session);
    }

    void warn(long number, List<EpcisEventFault> warnings, long now) {
        note(number, false, warnings, now);
    }

    private void note(long number, boolean refuses, List<EpcisEventFault> faults, long now) {
        Sql.insert(
                session,
                "INSERT INTO epcis_fault (capture, refuses, place, code, detail, found_at)",
                faults.stream()
                        .map(one -> List.of(number, refuses, one.event(), one.code(), one.detail(), now))
                        .toList(),
                " ON DUPLICATE KEY UPDATE place = place");
    }

    /** With their steps and holds. */
    void dropEvents(long number, List<Integer> places) {
        drop(number, Sql.of("place IN (?)", places));
    }

    void dropAllEvents(long number) {
        drop(number, Sql.of("TRUE"));
    }

    private void drop(long number, Sql condition) {
        for (String table : List.of("epcis_pending", "epcis_step", "epcis_hold")) {
            Sql.of("DELETE FROM " + table + " WHERE capture = ? AND ?", number, condition)
                    .execute(session);
        }
    }

    static EpcisEventFault fault(ResultSet row) throws SQLException {
        return new EpcisEventFault(row.getInt("place"), row.getString("code"), row.getString("detail"));
    }
}
