package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Numbers, reads and forgets the events of an organisation. Call it outside transactions. */
@ApplicationScoped
public class EventLog {
    static final Duration KEPT = Duration.ofDays(90);
    private static final int ROWS_PER_TRANSACTION_MAX = 1_000;

    private final Databases databases;
    private final Clock clock;
    private final DomainEventRepository domainEventRepository;

    @Inject
    EventLog(Databases databases, Clock clock, DomainEventRepository domainEventRepository) {
        this.databases = databases;
        this.clock = clock;
        this.domainEventRepository = domainEventRepository;
    }

    /**
     * The events for programs after this number, oldest first. No event appears later with a smaller number.
     *
     * @param types empty for all
     */
    public List<StoredEvent> after(OrganisationId organisation, long number, Set<String> types, int rowsMax) {
        numberNewEvents(organisation);
        return databases.inTransaction(organisation, () -> domainEventRepository.after(number, types, rowsMax));
    }

    /** The number after which a new reader gets only what happens from now on. */
    public long lastNumber(OrganisationId organisation) {
        numberNewEvents(organisation);
        return databases.inTransaction(
                organisation, () -> domainEventRepository.lockCounter(EventLogCounterKind.NUMBERS));
    }

    /** Gives the following events numbers above this one. */
    public void skipTo(OrganisationId organisation, long number) {
        databases.inTransaction(organisation, () -> {
            long reached = domainEventRepository.lockCounter(EventLogCounterKind.NUMBERS);
            domainEventRepository.setCounter(EventLogCounterKind.NUMBERS, Math.max(number, reached));
            return true;
        });
    }

    /** Numbers what is committed. Publishers do not wait for this lock, so a long projection holds up no request. */
    void numberNewEvents(OrganisationId organisation) {
        int numbered;
        do {
            numbered = databases.inTransaction(
                    organisation, () -> domainEventRepository.numberSome(ROWS_PER_TRANSACTION_MAX));
        } while (numbered == ROWS_PER_TRANSACTION_MAX);
    }

    /** Deletes the events that are older than {@link #KEPT}; retries of them end too. */
    void forgetOldEvents(OrganisationId organisation) {
        long before = clock.millis() - KEPT.toMillis();
        int forgotten;
        do {
            forgotten = databases.inTransaction(
                    organisation, () -> domainEventRepository.deleteSomeBefore(before, ROWS_PER_TRANSACTION_MAX));
        } while (forgotten == ROWS_PER_TRANSACTION_MAX);
    }
}
