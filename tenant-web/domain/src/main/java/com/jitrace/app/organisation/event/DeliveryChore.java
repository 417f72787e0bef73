package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.Chore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** Wakes the dispatcher for retries, and for events that a crash or another node left. */
@ApplicationScoped
class DeliveryChore implements Chore {
    private final Subscribers subscribers;

    @Inject
    DeliveryChore(Subscribers subscribers) {
        this.subscribers = subscribers;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return (session, look) -> dueAt(session, subscribers.all());
    }

    /** 0 while a subscriber has new events. */
    static long dueAt(Session session, List<Subscriber> all) {
        Map<String, Long> cursors =
                Sql.of("SELECT subscriber, number FROM event_cursor").sums(session);
        List<Sql> undelivered = all.stream()
                .map(one -> Sql.of("type IN (?) AND number > ?", one.types(), cursors.getOrDefault(one.name(), 0L)))
                .toList();
        return Sql.of(
                        "SELECT IF(EXISTS (SELECT 1 FROM domain_event WHERE number IS NULL) OR EXISTS (SELECT 1 FROM domain_event FORCE INDEX (domain_event_type) WHERE ?),"
                                + " 0, (SELECT COALESCE(MIN(retry_at), ?) FROM event_retry WHERE subscriber IN (?)))",
                        Sql.joined(" OR ", undelivered),
                        NEVER,
                        all.stream().map(Subscriber::name).toList())
                .number(session);
    }

    @Override
    public void run(OrganisationId organisation) {
        subscribers.due().add(organisation);
    }
}
