package com.jitrace.app.sync.chainstatus;

/**
 * What operators were last told about a web node, or are about to be told.
 *
 * @param node its id
 * @param name in the chain's network
 * @param changedAt in milliseconds since 1970; it identifies the change
 */
record WebNodeAlert(String node, String name, State state, long changedAt, boolean told) {
    enum State {
        RUNNING,
        /** It was stopped in order, so its silence is no fault. */
        STOPPED,
        DEAD
    }

    /** Operators are told only of a fault and of its end. */
    WebNodeAlert in(State next, long now) {
        return new WebNodeAlert(
                node, name, next, Math.max(now, changedAt + 1), next != State.DEAD && state != State.DEAD);
    }

    WebNodeAlert asTold() {
        return new WebNodeAlert(node, name, state, changedAt, true);
    }
}
