package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.hibernate.Session;

/** Delivers an organisation's events to the subscribers. One web node at a time delivers to a subscriber. */
@ApplicationScoped
public class Dispatcher {
    /** After so many events for one subscriber, other organisations get their turn. */
    private static final int EVENTS_PER_TURN_MAX = 100;

    private static final Logger LOG = Logger.getLogger(Dispatcher.class.getName());

    private final Databases databases;
    private final EventLog log;
    private final Subscribers subscribers;
    private final WebNode node;
    private final Clock clock;

    @Inject
    Dispatcher(Databases databases, EventLog log, Subscribers subscribers, WebNode node, Clock clock) {
        this.databases = databases;
        this.log = log;
        this.subscribers = subscribers;
        this.node = node;
        this.clock = clock;
    }

    /** Delivers for the next organisation that has published events; false if there is none within this time. */
    public boolean deliverNext(long waitMillis) throws InterruptedException {
        Optional<OrganisationId> next = subscribers.due().take(waitMillis);
        next.ifPresent(organisation -> {
            try {
                deliver(organisation);
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "the events of " + organisation + " could not be delivered; will retry", e);
            } finally {
                subscribers.due().over(organisation);
            }
        });
        return next.isPresent();
    }

    /** Makes {@link #deliverNext} look into this organisation, for retries and for what a crash or another node left. */
    public void wake(OrganisationId organisation) {
        subscribers.due().add(organisation);
    }

    private void deliver(OrganisationId organisation) {
        List<Subscriber> all = subscribers.all();
        if (databases.of(organisation, Dispatcher::hasNewEvents)) {
            log.numberNewEvents(organisation);
        }
        databases
                .of(
                        organisation,
                        session -> all.stream()
                                .filter(one -> subscription(session, one).next().isPresent())
                                .toList())
                .forEach(subscriber -> deliver(organisation, subscriber));
    }

    private static boolean hasNewEvents(Session session) {
        return Sql.of("SELECT EXISTS (SELECT 1 FROM domain_event WHERE number IS NULL)")
                        .number(session)
                == 1;
    }

    void deliver(OrganisationId organisation, Subscriber subscriber) {
        Optional<Subscription.Due> next = databases.of(
                organisation, session -> subscription(session, subscriber).take());
        for (int count = 0; next.isPresent() && count < EVENTS_PER_TURN_MAX; count++) {
            Subscription.Due due = next.get();
            Subscriber.Result result = handle(organisation, subscriber, due);
            next = databases.of(
                    organisation, session -> subscription(session, subscriber).handled(due, result));
        }
        if (next.isPresent()) {
            wake(organisation);
        }
    }

    private static Subscriber.Result handle(OrganisationId organisation, Subscriber subscriber, Subscription.Due due) {
        try {
            return subscriber.handle(organisation, due.event());
        } catch (RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "%s failed at event %d of %s, attempt %d; will retry"
                            .formatted(subscriber.name(), due.event().number(), organisation, due.attempts() + 1),
                    e);
            return Subscriber.Result.TRY_LATER;
        }
    }

    private Subscription subscription(Session session, Subscriber subscriber) {
        return new Subscription(session, subscriber, node, clock.millis());
    }
}
