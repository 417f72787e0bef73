package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;

/** Publishes events in the transaction of their fact: both are stored, or neither. */
@ApplicationScoped
public class EventPublisher {

    private final Databases databases;
    private final EventListenerRegistry eventListenerRegistry;
    private final Clock clock;
    private final List<EventWatcher> watchers;
    private final WorkRunner runner;
    private final DomainEventRepository domainEventRepository;

    @Inject
    EventPublisher(
            Databases databases,
            EventListenerRegistry eventListenerRegistry,
            Clock clock,
            @Any Instance<EventWatcher> watchers,
            WorkRunner runner,
            DomainEventRepository domainEventRepository) {
        this.databases = databases;
        this.eventListenerRegistry = eventListenerRegistry;
        this.clock = clock;
        this.watchers = watchers.stream().toList();
        this.runner = runner;
        this.domainEventRepository = domainEventRepository;
    }

    /** Writes into the log of the organisation in whose database the session works. */
    public void publish(DomainEvent event) {
        domainEventRepository.insertOnce(event, clock.millis());
        announce(List.of(event));
    }

    /** Publishes the events of a certified block, unless that was done before the read model was rebuilt. */
    public void publishBlock(long height, List<? extends DomainEvent> events) {
        if (!events.isEmpty() && domainEventRepository.lockCounter(EventLogCounterKind.BLOCKS) < height) {
            domainEventRepository.setCounter(EventLogCounterKind.BLOCKS, height);
            domainEventRepository.insertOfBlock(height, events, clock.millis());
            announce(events);
        }
    }

    private void announce(List<? extends DomainEvent> events) {
        OrganisationId organisation = databases.workingFor();
        databases.afterCommit(() -> watchers.forEach(watcher -> watcher.published(organisation)));
        if (eventListenerRegistry.want(events.stream().map(DomainEvent::type).collect(Collectors.toSet()))) {

            runner.wakeAfterCommit(WorkKind.EVENTS);
        }
    }
}
