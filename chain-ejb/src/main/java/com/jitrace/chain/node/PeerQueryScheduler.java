package com.jitrace.chain.node;

import java.time.InstantSource;
import java.util.List;

/** Selects one node at a time for a question, with a pause between questions. Asking two nodes at once would transfer the same blocks twice. */
final class PeerQueryScheduler {
    static final long AGAIN_MILLIS = 500;

    private final InstantSource clock;
    private long askedAt = Long.MIN_VALUE / 2;
    private int asked;

    PeerQueryScheduler(InstantSource clock) {
        this.clock = clock;
    }

    /** Whether the pause since the last question is over. */
    synchronized boolean mayAsk() {
        return isPast(clock.millis(), askedAt, AGAIN_MILLIS);
    }

    /** Restarts the pause. Call it when a question was sent, or when an answer arrived that leads to the next question. */
    synchronized void asked() {
        askedAt = clock.millis();
    }

    /** Takes turns among these names. */
    synchronized String next(List<String> names) {
        return names.get(asked++ % names.size());
    }

    /** Whether this much time has passed. Also true if the clock was set back. */
    static boolean isPast(long now, long since, long millis) {
        return now - since >= millis || now < since;
    }
}
