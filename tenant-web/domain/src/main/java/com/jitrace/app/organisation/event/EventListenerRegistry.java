package com.jitrace.app.organisation.event;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The subscribers, and which of them have work in an organisation. */
@ApplicationScoped
class EventListenerRegistry {
    static final int EVENTS_PER_QUERY_MAX = 100;

    private final Instance<DomainEventListener> beans;
    private final DomainEventRepository domainEventRepository;
    private final EventCursorRepository eventCursorRepository;
    private volatile List<DomainEventListener> all = List.of();

    @Inject
    EventListenerRegistry(
            @Any Instance<DomainEventListener> beans,
            DomainEventRepository domainEventRepository,
            EventCursorRepository eventCursorRepository) {
        this.beans = beans;
        this.domainEventRepository = domainEventRepository;
        this.eventCursorRepository = eventCursorRepository;
    }

    /** Looked up at the first use, because subscribers publish events themselves. */
    List<DomainEventListener> all() {
        if (all.isEmpty()) {
            all = beans.stream()
                    .sorted(Comparator.comparing(DomainEventListener::name))
                    .toList();
        }
        return all;
    }

    boolean want(Set<String> types) {
        return all().stream().anyMatch(subscriber -> !Collections.disjoint(subscriber.types(), types));
    }

    /** Those with a new event, or with one whose pause is over. */
    List<DomainEventListener> due(long now) {
        Set<String> names = new HashSet<>(domainEventRepository.withNewEvents(eventCursorRepository.cursors(), all()));
        names.addAll(eventCursorRepository.dueForRetry(now));
        return all().stream().filter(one -> names.contains(one.name())).toList();
    }

    /** When the first has work; 0 while there are new events. */
    long dueAt() {
        return domainEventRepository.nextDueAt(all());
    }
}
