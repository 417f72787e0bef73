package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.Chore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Runs jobs until it is interrupted; each job thread runs it once. */
@ApplicationScoped
public class JobLoop implements BackgroundWorker, Chore {
    /** Number of job threads in this process. */
    public static final int JOBS_AT_ONCE_MAX = 3;

    private static final Logger LOG = Logger.getLogger(JobLoop.class.getName());
    private static final long IDLE_MILLIS = 60_000;

    private static final long AFTER_TROUBLE_MILLIS = 2_000;

    private final JobQueue queue;
    private final JobLedger ledger;
    private final JobRunner runner;

    /** The organisations in which this process has taken back the jobs that ran on this node before its start. */
    private final Map<OrganisationId, Boolean> resumed = new ConcurrentHashMap<>();

    private volatile boolean stopping;

    @Inject
    JobLoop(JobQueue queue, JobLedger ledger, JobRunner runner) {
        this.queue = queue;
        this.ledger = ledger;
        this.runner = runner;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return (session, look) -> Sql.of(
                        "SELECT IF(EXISTS (SELECT 1 FROM job WHERE state IN ('WAITING', 'RUNNING')), 0,"
                                + " (SELECT COALESCE(MIN(result_until), ?) FROM job WHERE result_until > 0 AND result_file IS NOT NULL))",
                        NEVER)
                .number(session);
    }

    /** Finds the jobs that a restart or another node left, and deletes expired results. */
    @Override
    public void run(OrganisationId organisation) {
        resumeOnce(organisation);
        if (ledger.resume(organisation, false)) {
            queue.add(organisation);
        }
        ledger.sweep(organisation);
    }

    /** It must come before the first job that this process takes, whose lease would otherwise count as left by the restart. */
    private void resumeOnce(OrganisationId organisation) {
        resumed.computeIfAbsent(organisation, first -> ledger.resume(organisation, true));
    }

    /** Prepares for the stop of the application: jobs that fail from now on are started again after the restart. */
    @Override
    public void stop() {
        stopping = true;
    }

    @Override
    public void start(Threads threads) {
        threads.start("job", JOBS_AT_ONCE_MAX, this::runJobs);
    }

    private void runJobs() {
        while (!stopping && !Thread.currentThread().isInterrupted()) {
            try {

                turn(IDLE_MILLIS);
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                if (!stopping) {
                    LOG.log(Level.WARNING, "could not poll for background jobs; will retry", e);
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
            resumeOnce(organisation);
            Optional<Job> job = ledger.take(organisation);
            if (job.isPresent()) {
                // The organisation may have more jobs, so it queues again behind the others.
                queue.add(organisation);
                runner.run(organisation, job.get(), () -> stopping);
            }
        } catch (RuntimeException e) {
            if (!stopping) {
                LOG.log(Level.WARNING, "the jobs of " + organisation + " could not be updated; will retry", e);
                Thread.sleep(AFTER_TROUBLE_MILLIS);
                queue.add(organisation);
            }
        } finally {
            queue.over(organisation);
        }
    }
}
