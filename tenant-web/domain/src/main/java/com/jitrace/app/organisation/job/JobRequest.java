package com.jitrace.app.organisation.job;

import com.jitrace.chain.entry.CanonicalJson;

/**
 * A job to be started.
 *
 * @param kind of its {@link JobHandler}, for example "codes.order"
 * @param subject what it is about, up to 120 characters: the reference of a batch, the name of a file
 * @param parameters everything that the job needs, also for a second start
 * @param total number of steps for its progress, at least 1
 */
public record JobRequest(String kind, String subject, CanonicalJson parameters, long total) {
    static final int SUBJECT_CHARACTERS_MAX = 120;
    static final String PERSONAL = "personal";
    static final String ONLY_FAILURE_NOTIFIES = "onlyFailureNotifies";
    static final String WITH_INPUT = "withInput";

    public JobRequest {
        if (!kind.matches("[a-z.-]{1,40}")) {
            throw new IllegalArgumentException("not a kind of job: " + kind);
        }
        if (subject.isBlank() || subject.length() > SUBJECT_CHARACTERS_MAX) {
            throw new IllegalArgumentException("a subject has 1 to 120 characters, not: " + subject);
        }
        if (total < 1) {
            throw new IllegalArgumentException("a job has at least one step, not " + total);
        }
    }

    JobRequest withInput() {
        return new JobRequest(kind, subject, parameters.with(WITH_INPUT, 1), total);
    }

    /** Marks a job whose starter watches it on a page, and so is notified only if it fails. */
    public JobRequest notifyingOnlyOfFailure() {
        return new JobRequest(kind, subject, parameters.with(ONLY_FAILURE_NOTIFIES, 1), total);
    }

    /** Marks a job whose file only its starter gets. */
    public JobRequest personal() {
        return new JobRequest(kind, subject, parameters.with(PERSONAL, 1), total);
    }
}
