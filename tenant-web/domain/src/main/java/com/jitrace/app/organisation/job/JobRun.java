package com.jitrace.app.organisation.job;

import com.jitrace.app.limit.ProcessorTurns;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.CanonicalJson;
import java.nio.file.Path;
import java.time.Clock;

/** A running job. Not thread-safe. */
public final class JobRun {
    /** The shortest time between two stored progress values. */
    static final long PROGRESS_MILLIS_MIN = 1_000;

    /** Stores the progress. */
    @FunctionalInterface
    interface Ledger {
        /** Stores the progress; false when the job must stop, because it was cancelled or another node has taken it over. */
        boolean write(long done, long total);
    }

    private final Job job;
    private final SignedInUser who;
    private final JobFolder folder;
    private final Clock clock;
    private final Ledger ledger;
    private final JobRepository jobRepository;
    private long writtenAt;

    JobRun(JobRepository jobRepository, Job job, SignedInUser who, JobFolder folder, Clock clock, Ledger ledger) {
        this.jobRepository = jobRepository;
        this.job = job;
        this.who = who;
        this.folder = folder;
        this.clock = clock;
        this.ledger = ledger;
        this.writtenAt = clock.millis();
    }

    public String id() {
        return job.id();
    }

    public String kind() {
        return job.kind();
    }

    /** The user in whose name the job works. */
    public SignedInUser who() {
        return who;
    }

    public OrganisationId organisation() {
        return who.organisation();
    }

    public CanonicalJson parameters() {
        return job.parameters();
    }

    /** The path for the result file, if the job writes one; it can be downloaded only when the job is done. */
    public Path file() {
        return folder.file(organisation(), String.valueOf(job.resultFile()));
    }

    /** The file that was given to {@link JobService#startWithInput}. It is missing after a restore, and is deleted when the job ends. */
    public Path input() {
        return folder.input(organisation(), job.id());
    }

    /** Reports the progress; throws {@link JobStoppedException} when the job must stop. It is cheap and can be called for every item. */
    public void progress(long done, long total) {
        if (Thread.currentThread().isInterrupted()) {
            throw new JobStoppedException("the system stops");
        }
        ProcessorTurns.OF_NODE.pause();
        long now = clock.millis();
        if (now - writtenAt < PROGRESS_MILLIS_MIN) {
            return;
        }
        writtenAt = now;
        if (!ledger.write(done, total)) {
            throw new JobStoppedException("cancelled or taken over");
        }
    }

    /**
     * Makes sure that the job can no longer be cancelled or taken over, until the transaction ends; throws {@link JobStoppedException} when that has happened
     * already. Call it first in a transaction whose decision is final.
     */
    public void passPointOfNoReturn() {
        if (jobRepository
                .lock(job.id())
                .filter(stored -> stored.isStartOf(job) && !stored.isCancelAsked())
                .isEmpty()) {
            throw new JobStoppedException("cancelled or taken over");
        }
    }
}
