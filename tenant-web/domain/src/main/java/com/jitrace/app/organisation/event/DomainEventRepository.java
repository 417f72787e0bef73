package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.Chore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.hibernate.Session;

/** Numbers, reads and forgets the events of an organisation. Call it outside transactions. */
@ApplicationScoped
public class DomainEventRepository {

    static final Duration KEPT = Duration.ofDays(90);

    private static final int ROWS_PER_TRANSACTION_MAX = 1_000;

    private final Databases databases;
    private final Clock clock;
    private final Session session;
    private final EventCursorRepository eventCursorRepository;

    @Inject
    DomainEventRepository(
            Databases databases, Clock clock, Session session, EventCursorRepository eventCursorRepository) {
        this.databases = databases;
        this.clock = clock;
        this.session = session;
        this.eventCursorRepository = eventCursorRepository;
    }

    /**
     * The events for programs after this number, oldest first. No event appears later with a smaller number.
     *
     * @param types empty for all
     */
    public List<StoredEvent> after(OrganisationId organisation, long number, Set<String> types, int rowsMax) {
        numberNewEvents(organisation);
        Sql wanted = Sql.of("number > ? AND type NOT LIKE ?", number, DomainEvent.PRIVATE + "%")
                .andIf(
                        !types.isEmpty(),
                        "type IN (?)",
                        types.stream().map(Sql::ascii).toList());
        return databases.inTransaction(
                organisation,
                () -> Sql.of("SELECT * FROM domain_event WHERE ? ORDER BY number LIMIT ?", wanted, rowsMax)
                        .list(session, DomainEventRepository::read));
    }

    /** The number after which a new reader gets only what happens from now on. */
    public long lastNumber(OrganisationId organisation) {
        numberNewEvents(organisation);
        return databases.inTransaction(organisation, () -> EventCounter.NUMBERS.lock(this));
    }

    /** Gives the following events numbers above this one. */
    public void skipTo(OrganisationId organisation, long number) {
        databases.inTransaction(organisation, () -> {
            setCounter(EventCounter.NUMBERS, Math.max(number, EventCounter.NUMBERS.lock(this)));
            return true;
        });
    }

    /** Numbers what is committed. Publishers do not wait for this lock, so a long projection holds up no request. */
    void numberNewEvents(OrganisationId organisation) {
        int numbered;
        do {
            numbered = databases.inTransaction(organisation, this::numberSome);
        } while (numbered == ROWS_PER_TRANSACTION_MAX);
    }

    private int numberSome() {
        // the lock comes before any other read, so that the list is newer than the last numbering
        long last = EventCounter.NUMBERS.lock(this);
        List<Long> ids = Sql.of(
                        "SELECT id FROM domain_event WHERE number IS NULL ORDER BY id LIMIT ?",
                        ROWS_PER_TRANSACTION_MAX)
                .list(session, row -> row.getLong("id"));
        if (!ids.isEmpty()) {
            long shift = last + 1 - ids.getFirst();
            // without the hint the server may scan a small table, and wait for the rows of open transactions
            Sql.of("UPDATE domain_event FORCE INDEX (PRIMARY) SET number = id + ? WHERE id IN (?)", shift, ids)
                    .execute(session);
            setCounter(EventCounter.NUMBERS, ids.getLast() + shift);
        }
        return ids.size();
    }

    /** Deletes the events that are older than {@link #KEPT}; retries of them end too. */
    void forgetOldEvents(OrganisationId organisation) {
        long before = clock.millis() - KEPT.toMillis();
        int forgotten;
        do {
            forgotten = databases.inTransaction(organisation, () -> forgetSome(before));
        } while (forgotten == ROWS_PER_TRANSACTION_MAX);
    }

    private int forgetSome(long before) {
        List<Long> numbers = Sql.of(
                        "SELECT number FROM (SELECT number, happened_at FROM domain_event WHERE number IS NOT NULL ORDER BY number LIMIT ?) oldest WHERE happened_at < ?",
                        ROWS_PER_TRANSACTION_MAX,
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

    void setCounter(EventCounter counter, long reached) {
        Sql.of("UPDATE event_counter SET reached = ? WHERE id = ?", reached, counter.id)
                .execute(session);
    }

    /** Their names. If a backlog fills the result, the query is repeated for the other subscribers. */
    List<String> withNewEvents(Map<String, Long> cursors, List<Subscriber> candidates) {
        List<Map.Entry<String, Long>> events = Sql.of(
                        "? LIMIT ?", newEvents(candidates, cursors), Subscribers.EVENTS_PER_QUERY_MAX)
                .list(session, row -> Map.entry(row.getString("type"), row.getLong("number")));
        List<String> names = new ArrayList<>();
        List<Subscriber> others = new ArrayList<>();
        for (Subscriber one : candidates) {
            Set<String> types = one.types();
            long cursor = cursors.getOrDefault(one.name(), 0L);
            if (events.stream().anyMatch(event -> event.getValue() > cursor && types.contains(event.getKey()))) {
                names.add(one.name());
            } else {
                others.add(one);
            }
        }
        if (events.size() == Subscribers.EVENTS_PER_QUERY_MAX && !others.isEmpty()) {
            names.addAll(withNewEvents(cursors, others));
        }
        return names;
    }

    long lockCounter(int id) {
        return Sql.of("SELECT reached FROM event_counter WHERE id = ? FOR UPDATE", id)
                .number(session);
    }

    void insertAll(List<? extends DomainEvent> events, long now) {
        Sql.insert(
                session,
                "INSERT INTO domain_event (type, event_key, happened_at, data)",
                events.stream()
                        .map(event -> List.of(event.type(), event.key(), now, StoredEvent.dataOf(event)))
                        .toList(),
                " ON DUPLICATE KEY UPDATE id = id");
    }

    Optional<Long> nextExpiryAt(long startedAt, Duration notAfterStart, Duration lateBy) {
        return Sql.of("SELECT happened_at FROM domain_event WHERE number IS NOT NULL ORDER BY number LIMIT 1")
                .list(
                        session,
                        row -> Math.max(
                                startedAt + notAfterStart.toMillis(),
                                row.getLong("happened_at")
                                        + DomainEventRepository.KEPT
                                                .plus(lateBy)
                                                .toMillis()))
                .stream()
                .findFirst();
    }

    long nextDueAt(List<Subscriber> all, List<String> map) {
        return Sql.of(
                        "SELECT IF(EXISTS (SELECT 1 FROM domain_event WHERE number IS NULL) OR EXISTS (?),"
                                + " 0, (SELECT COALESCE(MIN(retry_at), ?) FROM event_retry WHERE subscriber IN (?)))",
                        newEvents(all, eventCursorRepository.cursors()),
                        Chore.NEVER,
                        map)
                .number(session);
    }

    /** The next events of its types behind its cursor. */
    List<Subscription.Due> newFor(Subscriber subscriber, int rowsMax) {
        return Sql.of(
                        "SELECT * FROM domain_event WHERE type IN (?)"
                                + " AND number > COALESCE((SELECT c.number FROM event_cursor c WHERE c.subscriber = ?), 0) ORDER BY number LIMIT ?",
                        subscriber.types(),
                        subscriber.name(),
                        rowsMax)
                .list(session, row -> new Subscription.Due(read(row), 0));
    }

    /** The event whose pause has been over longest. */
    Optional<Subscription.Due> nextRetryFor(String subscriber, long now) {
        return Sql.of(
                        "SELECT e.*, r.attempts FROM event_retry r JOIN domain_event e ON e.number = r.number"
                                + " WHERE r.subscriber = ? AND r.retry_at <= ? ORDER BY r.retry_at, r.number LIMIT 1",
                        subscriber,
                        now)
                .first(session, row -> new Subscription.Due(read(row), row.getInt("attempts")));
    }

    private static StoredEvent read(ResultSet row) throws SQLException {
        return new StoredEvent(
                row.getLong("number"),
                row.getString("type"),
                row.getString("event_key"),
                row.getLong("happened_at"),
                row.getString("data"));
    }

    /** Selects type and number of the events that one of them has not had. */
    private static Sql newEvents(List<Subscriber> subscribers, Map<String, Long> cursors) {
        Map<Long, Set<String>> typesByCursor = new TreeMap<>();
        for (Subscriber one : subscribers) {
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
}
