package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.background.HeartbeatWorker;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.WebNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Stores the steps of running jobs, each in one transaction on the organisation's database. */
@ApplicationScoped
public class JobStateRecorder {
    /** A job that was interrupted this often is given up, because it may itself be the cause of the crashes. */
    static final int STARTS_MAX = 5;

    /** How long a result can be downloaded. */
    static final Duration RESULT_KEPT = Duration.ofDays(7);

    /** How long a secret result can be downloaded. */
    static final Duration SECRET_KEPT = Duration.ofDays(2);

    private final Databases databases;
    private final Clock clock;
    private final WebNode node;
    private final JobFinisher jobFinisher;
    private final IdGenerator idGenerator;
    private final JobRepository jobRepository;
    private final HeartbeatWorker heartbeatWorker;

    @Inject
    JobStateRecorder(
            Databases databases,
            Clock clock,
            WebNode node,
            JobFinisher jobFinisher,
            IdGenerator idGenerator,
            JobRepository jobRepository,
            HeartbeatWorker heartbeatWorker) {
        this.heartbeatWorker = heartbeatWorker;
        this.databases = databases;
        this.clock = clock;
        this.node = node;
        this.jobFinisher = jobFinisher;
        this.idGenerator = idGenerator;
        this.jobRepository = jobRepository;
    }

    /**
     * Marks running jobs without a working node as waiting. True when the organisation has waiting jobs.
     *
     * @param justStarted whether this node has started no job yet; leases in its name are then from before the restart
     */
    boolean resume(OrganisationId organisation, boolean justStarted) {
        return databases.inTransaction(organisation, () -> {
            for (String id : jobRepository.inState(Job.State.RUNNING)) {
                // the lock reads the latest version of the row, which another node may have changed
                Job job = jobRepository.lock(id).orElseThrow();
                if (job.isLeft(node, justStarted, clock.millis(), heartbeatWorker.silentNodes())) {
                    waitAgain(organisation, job);
                }
            }
            jobRepository.flush();
            return !jobRepository.inState(Job.State.WAITING).isEmpty();
        });
    }

    private void waitAgain(OrganisationId organisation, Job job) {
        if (job.isCancelAsked()) {
            jobFinisher.end(organisation, job, stored -> stored.cancelled(clock.millis()));
        } else if (job.starts() >= STARTS_MAX) {
            jobFinisher.end(organisation, job, stored -> stored.failed("job.gave-up", "", clock.millis()));
        } else {
            job.waitsAgain();
        }
    }

    /**
     * Takes the organisation's oldest waiting job; empty when there is none, or when another node took it first. It locks only this row, because a
     * lock on all waiting jobs would block transactions that add new ones.
     */
    Optional<Job> take(OrganisationId organisation) {
        return take(organisation, false);
    }

    /** The same among the small jobs. */
    Optional<Job> takeSmall(OrganisationId organisation) {
        return take(organisation, true);
    }

    private Optional<Job> take(OrganisationId organisation, boolean onlySmall) {
        return databases.inTransaction(
                organisation,
                () -> jobRepository.waitingIds(onlySmall).stream()
                        .flatMap(id -> jobRepository.lock(id).stream())
                        .filter(job -> job.state() == Job.State.WAITING)
                        .map(job -> begun(organisation, job))
                        .findFirst());
    }

    private Job begun(OrganisationId organisation, Job job) {
        jobFinisher.dropFile(organisation, job);
        job.started(idGenerator.next(), clock.millis());
        job.leasedBy(node, WorkKind.JOBS.leaseEnd(clock.millis()));
        return job;
    }

    /** Stores the progress and renews the lease; false when the job was cancelled or another node has taken it over. */
    boolean progress(OrganisationId organisation, Job run, long done, long total) {
        return databases.inTransaction(organisation, () -> {
            Optional<Job> job = jobRepository.lockOfRun(run).filter(stored -> !stored.isCancelAsked());
            job.ifPresent(stored -> {
                stored.progressed(done, total);
                stored.leasedBy(node, WorkKind.JOBS.leaseEnd(clock.millis()));
            });
            return job.isPresent();
        });
    }

    /** False when another node has taken the job over; then nothing is stored and the file was deleted. */
    boolean finish(OrganisationId organisation, Job run, JobResult.Finished ending) {
        long now = clock.millis();
        boolean secret = ending.file().map(JobResult.ResultFile::secret).orElse(false);
        long until =
                now + ending.kept().orElse(secret ? SECRET_KEPT : RESULT_KEPT).toMillis();
        return databases.inTransaction(organisation, () -> {
            Optional<Job> job = jobRepository.lockOfRun(run);
            job.ifPresent(stored -> {
                if (ending.file().isEmpty()) {
                    jobFinisher.dropFile(organisation, stored);
                }
                jobFinisher.dropInput(organisation, stored);
                stored.finished(ending, now, until);
                jobFinisher.publishEnd(stored);
            });
            return job.isPresent();
        });
    }

    /** False when another node has taken the job over; then nothing is stored. */
    boolean fail(OrganisationId organisation, Job run, String code, String argument) {
        return end(organisation, run, job -> job.failed(code, argument, clock.millis()));
    }

    /** False when another node has taken the job over; then nothing is stored. */
    boolean cancel(OrganisationId organisation, Job run) {
        return end(organisation, run, job -> job.cancelled(clock.millis()));
    }

    private boolean end(OrganisationId organisation, Job run, Consumer<Job> as) {
        return databases.inTransaction(organisation, () -> {
            Optional<Job> job = jobRepository.lockOfRun(run);
            job.ifPresent(stored -> jobFinisher.end(organisation, stored, as));
            return job.isPresent();
        });
    }

    /** Deletes the organisation's expired results. */
    void sweep(OrganisationId organisation) {
        databases.inTransaction(organisation, () -> {
            jobRepository.withExpiredResult(clock.millis()).forEach(job -> jobFinisher.dropFile(organisation, job));
            return true;
        });
    }
}
