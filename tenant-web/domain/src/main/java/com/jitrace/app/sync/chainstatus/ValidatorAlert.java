package com.jitrace.app.sync.chainstatus;

/**
 * What operators were last told about a validator, or are about to be told. Times are in milliseconds since 1970.
 *
 * @param subject the validator's name, or {@link #CHAIN}
 * @param signedAt of the newest block on which any web node has seen its signature
 */
record ValidatorAlert(String subject, long signedAt, State state, long changedAt, boolean told) {
    /** The subject for the chain as a whole, which is missing during a standstill. */
    static final String CHAIN = "";

    enum State {
        SIGNING,
        MISSING,
        /** The operators have removed it while it was missing. */
        REMOVED
    }

    ValidatorAlert signed(long time) {
        return new ValidatorAlert(subject, time, state, changedAt, told);
    }

    /** The time identifies the change, so it grows even if the web nodes' clocks differ. */
    ValidatorAlert in(State next, long now) {
        return next == state ? this : new ValidatorAlert(subject, signedAt, next, Math.max(now, changedAt + 1), false);
    }

    ValidatorAlert asTold() {
        return new ValidatorAlert(subject, signedAt, state, changedAt, true);
    }
}
