package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.HeartbeatWorker;
import com.jitrace.app.organisation.background.NextWorkTurn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.background.WorkTurn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Delivers an organisation's events to the subscribers. One web node at a time delivers to a subscriber. */
@ApplicationScoped
class EventDispatcher implements BackgroundWork, ScheduledTask {
    /** After so many events for one subscriber, other organisations get their turn. */
    private static final int EVENTS_PER_TURN_MAX = 100;

    private record Delivery(OrganisationId organisation, String subscriber) {}

    /** A lease keeps out other nodes, but not a second turn on this one. */
    private final Set<Delivery> running = ConcurrentHashMap.newKeySet();

    private final Databases databases;
    private final DomainEventRepository domainEventRepository;
    private final EventListenerRegistry eventListenerRegistry;
    private final WebNode node;
    private final Clock clock;
    private final WorkRunner runner;
    private final EventCursorRepository eventCursorRepository;
    private final EventLog eventLog;
    private final HeartbeatWorker heartbeatWorker;

    @Inject
    EventDispatcher(
            Databases databases,
            DomainEventRepository domainEventRepository,
            EventListenerRegistry eventListenerRegistry,
            WebNode node,
            Clock clock,
            WorkRunner runner,
            EventCursorRepository eventCursorRepository,
            EventLog eventLog,
            HeartbeatWorker heartbeatWorker) {
        this.heartbeatWorker = heartbeatWorker;
        this.databases = databases;
        this.domainEventRepository = domainEventRepository;
        this.eventListenerRegistry = eventListenerRegistry;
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
        return look -> eventListenerRegistry.dueAt();
    }

    @Override
    public void run(OrganisationId organisation) {
        runner.wake(kind(), organisation);
    }

    @Override
    public NextWorkTurn takeTurn(WorkTurn turn) {
        OrganisationId organisation = turn.organisation();
        if (databases.readOnly(organisation, domainEventRepository::hasNewEvents)) {
            eventLog.numberNewEvents(organisation);
        }
        boolean more = false;
        for (DomainEventListener subscriber :
                databases.readOnly(organisation, () -> eventListenerRegistry.due(clock.millis()))) {
            Delivery delivery = new Delivery(organisation, subscriber.name());
            if (running.add(delivery)) {
                try {
                    more |= deliver(turn, subscriber);
                } finally {
                    running.remove(delivery);
                }
            }
        }
        return NextWorkTurn.atOnceIf(more);
    }

    /** Delivers one event even without budget, so that a slow subscriber does not starve the next. True if more are due. */
    boolean deliver(WorkTurn turn, DomainEventListener subscriber) {
        OrganisationId organisation = turn.organisation();
        List<ListenerSubscription.Due> next = databases.inTransaction(
                organisation, () -> subscription(subscriber).take());
        boolean goesOn = true;
        boolean justRead = true;
        for (int count = 1; !next.isEmpty() && goesOn; count++) {
            List<ListenerSubscription.Due> due = justRead ? withoutUnconcerned(organisation, subscriber, next) : next;
            justRead = due.size() == 1;
            DomainEventListener.Result result = handle(turn, subscriber, due.getFirst());
            goesOn = count < EVENTS_PER_TURN_MAX && turn.hasTime();
            boolean storedWithNext = goesOn
                    && due.size() > 1
                    && result == DomainEventListener.Result.DONE
                    && subscriber.mayRepeatLater(due.getFirst().event());
            next = storedWithNext
                    ? due.subList(1, due.size())
                    : databases.inTransaction(
                            organisation, () -> subscription(subscriber).handled(due, result));
        }
        return !next.isEmpty();
    }

    /** The last one always stays, because it moves the cursor. */
    private static List<ListenerSubscription.Due> withoutUnconcerned(
            OrganisationId organisation, DomainEventListener subscriber, List<ListenerSubscription.Due> due) {
        return due.size() == 1
                        || subscriber.mayConcern(
                                organisation,
                                due.stream()
                                        .map(ListenerSubscription.Due::event)
                                        .toList())
                ? due
                : List.of(due.getLast());
    }

    private static DomainEventListener.Result handle(
            WorkTurn turn, DomainEventListener subscriber, ListenerSubscription.Due due) {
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
            return DomainEventListener.Result.TRY_LATER;
        }
    }

    private ListenerSubscription subscription(DomainEventListener subscriber) {
        return new ListenerSubscription(
                domainEventRepository,
                eventCursorRepository,
                subscriber,
                node,
                clock.millis(),
                heartbeatWorker.silentNodes());
    }
}
