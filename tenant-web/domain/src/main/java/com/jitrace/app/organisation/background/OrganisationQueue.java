package com.jitrace.app.organisation.background;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Organisations with waiting work, for several threads. They take turns, and each can use only a part of the threads, so that much work of one
 * organisation does not delay the others.
 */
public final class OrganisationQueue {

    private final int atOnceOfOneMax;
    private final Set<OrganisationId> waiting = new LinkedHashSet<>();
    private final Map<OrganisationId, Integer> running = new HashMap<>();

    /** @param atOnceOfOneMax how many threads work for one organisation at a time */
    public OrganisationQueue(int atOnceOfOneMax) {
        this.atOnceOfOneMax = atOnceOfOneMax;
    }

    /** Adds an organisation with waiting work. */
    public synchronized void add(OrganisationId organisation) {
        waiting.add(organisation);
        notifyAll();
    }

    /** The organisation whose turn it is; empty after the timeout. Call {@link #over} after every turn. */
    public synchronized Optional<OrganisationId> take(long timeoutMillis) throws InterruptedException {
        Optional<OrganisationId> next = next();
        if (next.isEmpty() && timeoutMillis > 0) {
            wait(timeoutMillis);
            next = next();
        }
        return next;
    }

    /** Number of organisations whose work waits. */
    public synchronized int waiting() {
        return waiting.size();
    }

    /** Number of threads that work. */
    public synchronized int running() {
        return running.values().stream().mapToInt(Integer::intValue).sum();
    }

    private Optional<OrganisationId> next() {
        for (Iterator<OrganisationId> all = waiting.iterator(); all.hasNext(); ) {
            OrganisationId one = all.next();
            if (running.getOrDefault(one, 0) < atOnceOfOneMax) {
                all.remove();
                running.merge(one, 1, Integer::sum);
                return Optional.of(one);
            }
        }
        return Optional.empty();
    }

    /** Ends the organisation's turn. */
    public synchronized void over(OrganisationId organisation) {
        running.merge(organisation, -1, Integer::sum);
        running.remove(organisation, 0);
        notifyAll();
    }
}
