package com.jitrace.app.organisation.job;

import com.jitrace.chain.entry.CanonicalJson;
import java.io.IOException;

/**
 * Executes jobs of one kind. Implementations are application-scoped beans and are found by their kind. A job can be started again from the beginning
 * after a restart, so it must recognise decisions that it has already taken.
 */
public interface JobHandler {
    /** The kind of its jobs; the key of the text is {@code job.kind.<kind>}. */
    String kind();

    /** For a handler of several kinds. */
    default boolean handles(String kind) {
        return kind().equals(kind);
    }

    /** False for a job that mostly waits for other servers, and so takes no turns on the processors. */
    default boolean computes() {
        return true;
    }

    /** A job of up to so many steps ends within seconds, and need not wait for long ones. It is 0 where the steps do not tell the time. */
    default long smallStepsMax() {
        return 0;
    }

    /**
     * Does the work on a thread of its own, in the name of the user who started the job. Call {@link JobRun#progress} at least once a second. After
     * an exception, users see only a reference to the log.
     */
    JobResult run(JobRun run) throws IOException, InterruptedException;

    /** Releases what the job reserved, for example a quota, in the transaction that marks it cancelled or failed. */
    default void givenUp(CanonicalJson parameters) {}
}
