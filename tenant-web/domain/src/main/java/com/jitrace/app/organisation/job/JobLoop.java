package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Runs jobs until it is interrupted; each job thread runs it once. */
@ApplicationScoped
public class JobLoop implements BackgroundWorker {
    /** Number of job threads in this process. */
    public static final int JOBS_AT_ONCE_MAX = 3;

    private static final Logger LOG = Logger.getLogger(JobLoop.class.getName());
    private static final long IDLE_MILLIS = 60_000;

    /** How often a node looks for jobs that another one left. Such a job waits at most this long after its lease has expired. */
    private static final long LOOK_MILLIS = 60_000;

    private static final long AFTER_TROUBLE_MILLIS = 2_000;
    private static final long SWEEP_MILLIS = 3_600_000;

    private final JobQueue queue;
    private final JobLedger ledger;
    private final Organisations organisations;
    private final Clock clock;
    private final JobRunner runner;

    private volatile boolean stopping;
    private long sweptAt;
    private long lookedAt;

    @Inject
    JobLoop(JobQueue queue, JobLedger ledger, Organisations organisations, Clock clock, JobRunner runner) {
        this.queue = queue;
        this.ledger = ledger;
        this.organisations = organisations;
        this.clock = clock;
        this.runner = runner;
    }

    private void resume(boolean justStarted) {
        forEach(organisation -> {
            if (ledger.resume(organisation, justStarted)) {
                queue.add(organisation);
            }
        });
    }

    /** An organisation whose database fails is left out until the next look. */
    private void forEach(Consumer<OrganisationId> work) {
        for (Organisation organisation : organisations.all()) {
            try {
                work.accept(organisation.id());
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "the jobs of " + organisation.id() + " could not be looked after", e);
            }
        }
    }

    /** Prepares for the stop of the application: jobs that fail from now on are started again after the restart. */
    @Override
    public void stop() {
        stopping = true;
    }

    @Override
    public void start(Threads threads) {
        // before the first job thread, whose leases would otherwise count as left by the restart
        resume(true);
        lookedAt = clock.millis();
        threads.start("job", JOBS_AT_ONCE_MAX, this::run);
    }

    private void run() {
        while (!stopping && !Thread.currentThread().isInterrupted()) {
            try {
                sweep();
                look();
                turn(IDLE_MILLIS);
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                if (!stopping) {
                    LOG.log(Level.WARNING, "jobs could not be looked after; trying again", e);
                }
            }
        }
    }

    /** Runs one job; false when none came within the waiting time. */
    public boolean turn(long waitMillis) throws InterruptedException {
        Optional<OrganisationId> turn = queue.take(waitMillis);
        if (turn.isPresent()) {
            workFor(turn.get());
        }
        return turn.isPresent();
    }

    private void workFor(OrganisationId organisation) throws InterruptedException {
        try {
            Optional<Job> job = ledger.take(organisation);
            if (job.isPresent()) {
                // The organisation may have more jobs, so it queues again behind the others.
                queue.add(organisation);
                runner.run(organisation, job.get(), () -> stopping);
            }
        } catch (RuntimeException e) {
            if (!stopping) {
                LOG.log(Level.WARNING, "the jobs of " + organisation + " could not be written; trying again", e);
                Thread.sleep(AFTER_TROUBLE_MILLIS);
                queue.add(organisation);
            }
        } finally {
            queue.over(organisation);
        }
    }

    /** Looks for jobs that other nodes added or left, at most once a minute. */
    private void look() {
        synchronized (this) {
            long now = clock.millis();
            if (now - lookedAt < LOOK_MILLIS) {
                return;
            }
            lookedAt = now;
        }
        resume(false);
    }

    private void sweep() {
        synchronized (this) {
            long now = clock.millis();
            if (now - sweptAt < SWEEP_MILLIS) {
                return;
            }
            sweptAt = now;
        }
        forEach(ledger::sweep);
    }
}
