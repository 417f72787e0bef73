package com.jitrace.app.organisation.account;

/** Where the work of a user comes from. */
public enum UserActionChannel {
    /** A person or an API key asks now, and can be told to try again later. */
    REQUEST,
    /** The work was accepted earlier, and nobody is there to repeat it: a job, or the demo data at start-up. */
    ACCEPTED_JOB;

    /** Whether a decision is refused while the network certifies no blocks; otherwise it waits in the outbox. */
    public boolean isRefusedAtStandstill() {
        return switch (this) {
            case REQUEST -> true;
            case ACCEPTED_JOB -> false;
        };
    }
}
