package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.hibernate.Session;

/** Numbers, reads and forgets the events of an organisation. Call it outside transactions. */
@ApplicationScoped
public class DomainEventRepository {
    static final Duration KEPT = Duration.ofDays(90);

    private static final int ROWS_PER_TRANSACTION_MAX = 1_000;

    private final Databases databases;
    private final Clock clock;

    @Inject
    DomainEventRepository(Databases databases, Clock clock) {
        this.databases = databases;
        this.clock = clock;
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
        return databases.of(
                organisation,
                session -> Sql.of("SELECT * FROM domain_event WHERE ? ORDER BY number LIMIT ?", wanted, rowsMax)
                        .list(session, StoredEvent::read));
    }

    /** The number after which a new reader gets only what happens from now on. */
    public long lastNumber(OrganisationId organisation) {
        numberNewEvents(organisation);
        return databases.of(organisation, EventCounter.NUMBERS::lock);
    }

    /** Gives the following events numbers above this one. */
    public void skipTo(OrganisationId organisation, long number) {
        databases.of(organisation, session -> {
            EventCounter.NUMBERS.set(session, Math.max(number, EventCounter.NUMBERS.lock(session)));
            return true;
        });
    }

    /** Numbers what is committed. Publishers do not wait for this lock, so a long projection holds up no request. */
    void numberNewEvents(OrganisationId organisation) {
        int numbered;
        do {
            numbered = databases.of(organisation, DomainEventRepository::numberSome);
        } while (numbered == ROWS_PER_TRANSACTION_MAX);
    }

    private static int numberSome(Session session) {
        // the lock comes before any other read, so that the list is newer than the last numbering
        long last = EventCounter.NUMBERS.lock(session);
        List<Long> ids = Sql.of(
                        "SELECT id FROM domain_event WHERE number IS NULL ORDER BY id LIMIT ?",
                        ROWS_PER_TRANSACTION_MAX)
                .list(session, row -> row.getLong(1));
        if (!ids.isEmpty()) {
            long shift = last + 1 - ids.getFirst();
            // without the hint the server may scan a small table, and wait for the rows of open transactions
            Sql.of("UPDATE domain_event FORCE INDEX (PRIMARY) SET number = id + ? WHERE id IN (?)", shift, ids)
                    .execute(session);
            EventCounter.NUMBERS.set(session, ids.getLast() + shift);
        }
        return ids.size();
    }

    /** Deletes the events that are older than {@link #KEPT}; retries of them end too. */
    void forgetOldEvents(OrganisationId organisation) {
        long before = clock.millis() - KEPT.toMillis();
        int forgotten;
        do {
            forgotten = databases.of(organisation, session -> forgetSome(session, before));
        } while (forgotten == ROWS_PER_TRANSACTION_MAX);
    }

    private static int forgetSome(Session session, long before) {
        List<Long> numbers = Sql.of(
                        "SELECT number FROM (SELECT number, happened_at FROM domain_event WHERE number IS NOT NULL ORDER BY number LIMIT ?) oldest WHERE happened_at < ?",
                        ROWS_PER_TRANSACTION_MAX,
                        before)
                .list(session, row -> row.getLong(1));
        if (!numbers.isEmpty()) {
            Sql.of("DELETE FROM event_retry WHERE number IN (?)", numbers).execute(session);
            Sql.of("DELETE FROM domain_event WHERE number IN (?)", numbers).execute(session);
        }
        return numbers.size();
    }
}
