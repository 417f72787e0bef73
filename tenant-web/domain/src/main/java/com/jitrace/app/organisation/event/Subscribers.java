package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.background.OrganisationQueue;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** The subscribers, and the organisations in which they have work. */
@ApplicationScoped
class Subscribers {
    private final Instance<Subscriber> beans;
    private final OrganisationQueue due = new OrganisationQueue(1);

    @Inject
    Subscribers(@Any Instance<Subscriber> beans) {
        this.beans = beans;
    }

    List<Subscriber> all() {
        return beans.stream().sorted(Comparator.comparing(Subscriber::name)).toList();
    }

    boolean want(Set<String> types) {
        return beans.stream().anyMatch(subscriber -> !Collections.disjoint(subscriber.types(), types));
    }

    /** It may be lost, because the events are stored. */
    OrganisationQueue due() {
        return due;
    }
}
