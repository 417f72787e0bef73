package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.NextTurn;
import com.jitrace.app.organisation.background.Turn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.organisation.upkeep.Chore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Delivers an organisation's events to the subscribers. One web node at a time delivers to a subscriber. */
@ApplicationScoped
class Dispatcher implements BackgroundWork, Chore {
    /** After so many events for one subscriber, other organisations get their turn. */
    private static final int EVENTS_PER_TURN_MAX = 100;

    private record Delivery(OrganisationId organisation, String subscriber) {}

    /** A lease keeps out other nodes, but not a second turn on this one. */
    private final Set<Delivery> running = ConcurrentHashMap.newKeySet();

    private final Databases databases;
    private final DomainEventRepository domainEventRepository;
    private final Subscribers subscribers;
    private final WebNode node;
    private final Clock clock;
    private final WorkRunner runner;
    private final EventCursorRepository eventCursorRepository;
    private final EventLog eventLog;

    @Inject
    Dispatcher(
            Databases databases,
            DomainEventRepository domainEventRepository,
            Subscribers subscribers,
            WebNode node,
            Clock clock,
            WorkRunner runner,
            EventCursorRepository eventCursorRepository,
            EventLog eventLog) {
        this.databases = databases;
        this.domainEventRepository = domainEventRepository;
        this.subscribers = subscribers;
        this.node = node;
        this.clock = clock;
        this.runner = runner;
        this.eventCursorRepository = eventCursorRepository;
        this.eventLog = eventLog;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.EVENTS;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> subscribers.dueAt();
    }

    @Override
    public void run(OrganisationId organisation) {
        runner.wake(kind(), organisation);
    }

    @Override
    public NextTurn takeTurn(Turn turn) {
        OrganisationId organisation = turn.organisation();
        if (databases.readOnly(organisation, domainEventRepository::hasNewEvents)) {
            eventLog.numberNewEvents(organisation);
        }
        boolean more = false;
        for (Subscriber subscriber : databases.readOnly(organisation, () -> subscribers.due(clock.millis()))) {
            Delivery delivery = new Delivery(organisation, subscriber.name());
            if (running.add(delivery)) {
                try {
                    more |= deliver(turn, subscriber);
                } finally {
                    running.remove(delivery);
                }
            }
        }
        return NextTurn.atOnceIf(more);
    }

    /** Delivers one event even without budget, so that a slow subscriber does not starve the next. True if more are due. */
    boolean deliver(Turn turn, Subscriber subscriber) {
        OrganisationId organisation = turn.organisation();
        List<Subscription.Due> next = databases.inTransaction(
                organisation, () -> subscription(subscriber).take());
        boolean goesOn = true;
        boolean justRead = true;
        for (int count = 1; !next.isEmpty() && goesOn; count++) {
            List<Subscription.Due> due = justRead ? withoutUnconcerned(organisation, subscriber, next) : next;
            justRead = due.size() == 1;
            Subscriber.Result result = handle(turn, subscriber, due.getFirst());
            goesOn = count < EVENTS_PER_TURN_MAX && turn.hasTime();
            boolean storedWithNext = goesOn
                    && due.size() > 1
                    && result == Subscriber.Result.DONE
                    && subscriber.mayRepeatLater(due.getFirst().event());
            next = storedWithNext
                    ? due.subList(1, due.size())
                    : databases.inTransaction(
                            organisation, () -> subscription(subscriber).handled(due, result));
        }
        return !next.isEmpty();
    }

    /** The last one always stays, because it moves the cursor. */
    private static List<Subscription.Due> withoutUnconcerned(
            OrganisationId organisation, Subscriber subscriber, List<Subscription.Due> due) {
        return due.size() == 1
                        || subscriber.mayConcern(
                                organisation,
                                due.stream().map(Subscription.Due::event).toList())
                ? due
                : List.of(due.getLast());
    }

    private static Subscriber.Result handle(Turn turn, Subscriber subscriber, Subscription.Due due) {
        try {
            return subscriber.handle(turn.organisation(), due.event());
        } catch (RuntimeException e) {
            turn.failed(
                    "attempt %d of %s at event %d"
                            .formatted(
                                    due.attempts() + 1,
                                    subscriber.name(),
                                    due.event().number()),
                    e);
            return Subscriber.Result.TRY_LATER;
        }
    }

    private Subscription subscription(Subscriber subscriber) {
        return new Subscription(domainEventRepository, eventCursorRepository, subscriber, node, clock.millis());
    }
}
