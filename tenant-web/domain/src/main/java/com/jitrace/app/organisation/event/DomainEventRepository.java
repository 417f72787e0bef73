package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.hibernate.Session;

/** The events in the open database, and their counters. */
@Dependent
class DomainEventRepository {

    private static final int HEIGHT_DIGITS = 10;
    private static final int POSITION_DIGITS = 6;

    private final Session session;
    private final EventCursorRepository eventCursorRepository;

    @Inject
    DomainEventRepository(Session session, EventCursorRepository eventCursorRepository) {
        this.session = session;
        this.eventCursorRepository = eventCursorRepository;
    }

    /** Numbers the oldest events that have no number, and returns how many. */
    int numberSome(int rowsMax) {
        // the lock comes before any other read, so that the list is newer than the last numbering
        long last = lockCounter(EventLogCounterKind.NUMBERS);
        List<Long> ids = Sql.of("SELECT id FROM domain_event WHERE number IS NULL ORDER BY id LIMIT ?", rowsMax)
                .list(session, row -> row.getLong("id"));
        if (!ids.isEmpty()) {
            long shift = last + 1 - ids.getFirst();
            // without the hint the server may scan a small table, and wait for the rows of open transactions
            Sql.of("UPDATE domain_event FORCE INDEX (PRIMARY) SET number = id + ? WHERE id IN (?)", shift, ids)
                    .execute(session);
            setCounter(EventLogCounterKind.NUMBERS, ids.getLast() + shift);
        }
        return ids.size();
    }

    /** Deletes old events with their retries, and returns how many. */
    int deleteSomeBefore(long before, int rowsMax) {
        List<Long> numbers = Sql.of(
                        "SELECT number FROM (SELECT number, happened_at FROM domain_event WHERE number IS NOT NULL ORDER BY number LIMIT ?) oldest WHERE happened_at < ?",
                        rowsMax,
                        before)
                .list(session, row -> row.getLong("number"));
        if (!numbers.isEmpty()) {
            Sql.of("DELETE FROM event_retry WHERE number IN (?)", numbers).execute(session);
            Sql.of("DELETE FROM domain_event WHERE number IN (?)", numbers).execute(session);
        }
        return numbers.size();
    }

    boolean hasNewEvents() {
        return Sql.of("SELECT EXISTS (SELECT 1 FROM domain_event WHERE number IS NULL)")
                        .number(session)
                == 1;
    }

    void setCounter(EventLogCounterKind counter, long reached) {
        Sql.of("UPDATE event_counter SET reached = ? WHERE id = ?", reached, counter.id)
                .execute(session);
    }

    /** Their names. If a backlog fills the result, the query is repeated for the other subscribers. */
    List<String> withNewEvents(Map<String, Long> cursors, List<DomainEventListener> candidates) {
        List<Map.Entry<String, Long>> events = Sql.of(
                        "? LIMIT ?", newEvents(candidates, cursors), EventListenerRegistry.EVENTS_PER_QUERY_MAX)
                .list(session, row -> Map.entry(row.getString("type"), row.getLong("number")));
        List<String> names = new ArrayList<>();
        List<DomainEventListener> others = new ArrayList<>();
        for (DomainEventListener one : candidates) {
            Set<String> types = one.types();
            long cursor = cursors.getOrDefault(one.name(), 0L);
            if (events.stream().anyMatch(event -> event.getValue() > cursor && types.contains(event.getKey()))) {
                names.add(one.name());
            } else {
                others.add(one);
            }
        }
        if (events.size() == EventListenerRegistry.EVENTS_PER_QUERY_MAX && !others.isEmpty()) {
            names.addAll(withNewEvents(cursors, others));
        }
        return names;
    }

    /** Drops the event if one of its type has its key. */
    void insertOnce(DomainEvent event, long now) {
        Sql.of(
                        "INSERT INTO domain_event (type, event_key, happened_at, data) VALUES (?, ?, ?, ?) ON DUPLICATE KEY UPDATE id = id",
                        event.type(),
                        event.key(),
                        now,
                        StoredEvent.dataOf(event))
                .execute(session);
    }

    /** The unique index gets each event's height and position instead of its key, so that it stays small and grows only at its ends. */
    void insertOfBlock(long height, List<? extends DomainEvent> events, long now) {
        HexFormat hex = HexFormat.of();
        List<List<?>> rows = new ArrayList<>();
        for (DomainEvent event : events) {
            String position = hex.toHexDigits(height, HEIGHT_DIGITS) + hex.toHexDigits(rows.size(), POSITION_DIGITS);
            rows.add(List.of(event.type(), position, event.key(), now, StoredEvent.dataOf(event)));
        }
        Sql.insert(session, "INSERT INTO domain_event (type, event_key, key_in_block, happened_at, data)", rows, "");
    }

    long nextDueAt(List<DomainEventListener> all) {
        return Sql.of(
                        "SELECT IF(EXISTS (SELECT 1 FROM domain_event WHERE number IS NULL) OR EXISTS (?),"
                                + " 0, (SELECT COALESCE(MIN(retry_at), ?) FROM event_retry WHERE subscriber IN (?)))",
                        newEvents(all, eventCursorRepository.cursors()),
                        ScheduledTask.NEVER,
                        all.stream().map(DomainEventListener::name).toList())
                .number(session);
    }

    /** The next events of its types behind its cursor. */
    List<ListenerSubscription.Due> newFor(DomainEventListener subscriber, int rowsMax) {
        return Sql.of(
                        "SELECT * FROM domain_event WHERE type IN (?)"
                                + " AND number > COALESCE((SELECT c.number FROM event_cursor c WHERE c.subscriber = ?), 0) ORDER BY number LIMIT ?",
                        subscriber.types(),
                        subscriber.name(),
                        rowsMax)
                .list(session, row -> new ListenerSubscription.Due(read(row), 0));
    }

    /** The event whose pause has been over longest. */
    Optional<ListenerSubscription.Due> nextRetryFor(String subscriber, long now) {
        return Sql.of(
                        "SELECT e.*, r.attempts FROM event_retry r JOIN domain_event e ON e.number = r.number"
                                + " WHERE r.subscriber = ? AND r.retry_at <= ? ORDER BY r.retry_at, r.number LIMIT 1",
                        subscriber,
                        now)
                .first(session, row -> new ListenerSubscription.Due(read(row), row.getInt("attempts")));
    }

    private static StoredEvent read(ResultSet row) throws SQLException {
        return new StoredEvent(
                row.getLong("number"),
                row.getString("type"),
                Objects.requireNonNullElse(row.getString("key_in_block"), row.getString("event_key")),
                row.getLong("happened_at"),
                row.getString("data"));
    }

    /** Selects type and number of the events that one of them has not had. */
    private static Sql newEvents(List<DomainEventListener> subscribers, Map<String, Long> cursors) {
        Map<Long, Set<String>> typesByCursor = new TreeMap<>();
        for (DomainEventListener one : subscribers) {
            typesByCursor
                    .computeIfAbsent(cursors.getOrDefault(one.name(), 0L), first -> new TreeSet<>())
                    .addAll(one.types());
        }
        List<Sql> ranges = typesByCursor.entrySet().stream()
                .map(range -> Sql.of("type IN (?) AND number > ?", range.getValue(), range.getKey()))
                .toList();
        return Sql.of(
                "SELECT type, number FROM domain_event FORCE INDEX (domain_event_type) WHERE ?",
                Sql.joined(" OR ", ranges));
    }

    /** Its newest value; the row stays locked until the transaction ends. */
    long lockCounter(EventLogCounterKind counter) {
        return Sql.of("SELECT reached FROM event_counter WHERE id = ? FOR UPDATE", counter.id)
                .number(session);
    }

    /**
     * Without the private ones.
     *
     * @param types empty for all
     */
    List<StoredEvent> after(long number, Set<String> types, int rowsMax) {
        Sql wanted = Sql.of("number > ? AND type NOT LIKE ?", number, DomainEvent.PRIVATE + "%")
                .andIf(
                        !types.isEmpty(),
                        "type IN (?)",
                        types.stream().map(Sql::ascii).toList());
        return Sql.of("SELECT * FROM domain_event WHERE ? ORDER BY number LIMIT ?", wanted, rowsMax)
                .list(session, DomainEventRepository::read);
    }

    /** When the first of the numbered events happened. */
    Optional<Long> oldestTime() {
        return Sql.of("SELECT happened_at FROM domain_event WHERE number IS NOT NULL ORDER BY number LIMIT 1")
                .first(session, row -> row.getLong("happened_at"));
    }
}
