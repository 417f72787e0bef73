package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Delivers events until it is interrupted: new ones at once, and those that wait or were left every 15 seconds. Each of its threads runs it once. */
@ApplicationScoped
public class DispatchLoop implements BackgroundWorker {
    /** More than one, so that a database that fails slowly does not hold up all others. */
    private static final int THREADS = 2;

    private static final Logger LOG = Logger.getLogger(DispatchLoop.class.getName());
    private static final Duration LOOK_EACH = Duration.ofSeconds(15);
    private static final Duration FORGET_EACH = Duration.ofHours(6);

    private final Dispatcher dispatcher;
    private final EventLog log;
    private final Organisations organisations;
    private final Clock clock;
    private final AtomicLong lookedAt = new AtomicLong();
    private final AtomicLong forgotAt;

    @Inject
    DispatchLoop(Dispatcher dispatcher, EventLog log, Organisations organisations, Clock clock) {
        this.dispatcher = dispatcher;
        this.log = log;
        this.organisations = organisations;
        this.clock = clock;
        // not at the start: after a long stop, old events may still wait for their subscribers
        this.forgotAt = new AtomicLong(clock.millis());
    }

    @Override
    public void start(Threads threads) {
        threads.start("events", THREADS, this::run);
    }

    private void run() {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                if (isTime(lookedAt, LOOK_EACH)) {
                    organisations.all().forEach(organisation -> dispatcher.wake(organisation.id()));
                }
                if (isTime(forgotAt, FORGET_EACH)) {
                    organisations.all().forEach(organisation -> forgetOldEvents(organisation.id()));
                }
                dispatcher.deliverNext(Subscription.PAUSE_MIN.toMillis());
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "the organisations could not be listed for their events; trying again", e);
            }
        }
    }

    private void forgetOldEvents(OrganisationId organisation) {
        try {
            log.forgetOldEvents(organisation);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "old events of " + organisation + " were not deleted; it is tried again", e);
        }
    }

    /** True for one thread in each interval. */
    private boolean isTime(AtomicLong last, Duration each) {
        long before = last.get();
        long now = clock.millis();
        return now - before >= each.toMillis() && last.compareAndSet(before, now);
    }
}
