package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Publishes events in the transaction of their fact: both are stored, or neither. */
@ApplicationScoped
public class Events {
    private static final int ROWS_PER_INSERT_MAX = 100;

    private final Databases databases;
    private final Subscribers subscribers;
    private final Clock clock;

    @Inject
    Events(Databases databases, Subscribers subscribers, Clock clock) {
        this.databases = databases;
        this.subscribers = subscribers;
        this.clock = clock;
    }

    /** Writes into the log of the organisation in whose database the session works. */
    public void publish(Session session, DomainEvent event) {
        insert(session, List.of(event));
    }

    /** Publishes the events of a certified block, unless that was done before the read model was built anew. */
    public void publishBlock(Session session, long height, List<? extends DomainEvent> events) {
        if (!events.isEmpty() && EventCounter.BLOCKS.lock(session) < height) {
            EventCounter.BLOCKS.set(session, height);
            insert(session, events);
        }
    }

    private void insert(Session session, List<? extends DomainEvent> events) {
        long now = clock.millis();
        for (int first = 0; first < events.size(); first += ROWS_PER_INSERT_MAX) {
            Object[] rows = events.subList(first, Math.min(events.size(), first + ROWS_PER_INSERT_MAX)).stream()
                    .map(event -> List.of(event.type(), event.key(), now, StoredEvent.dataOf(event)))
                    .toArray();
            Sql.of(
                            "INSERT INTO domain_event (type, event_key, happened_at, data) VALUES (?)"
                                    + ", (?)".repeat(rows.length - 1) + " ON DUPLICATE KEY UPDATE id = id",
                            rows)
                    .execute(session);
        }
        if (subscribers.want(events.stream().map(DomainEvent::type).collect(Collectors.toSet()))) {
            OrganisationId organisation = databases.workingFor();
            databases.afterCommit(() -> subscribers.due().add(organisation));
        }
    }
}
