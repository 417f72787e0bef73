package com.jitrace.app.organisation.job;

/** The job must stop, because it was cancelled or taken over, or because the application stops. */
public final class JobStoppedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    JobStoppedException(String message) {
        super(message);
    }
}
