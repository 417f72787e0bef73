package com.jitrace.app.sync.outbox;

import java.time.Duration;

/**
 * The decisions of one organisation that wait for the same round. A block costs as much as ten sales, so the more decisions a round had, the longer the
 * next one waits for more.
 *
 * @param roundAt by {@link System#nanoTime}
 */
record OutboxGatheringWindow(long roundAt, int decisions, boolean begun) {
    /** How long a decision may wait for others. */
    record WaitLimits(Duration perDecision, Duration min, Duration max) {
        static final WaitLimits USUAL =
                new WaitLimits(Duration.ofMillis(25), Duration.ofMillis(50), Duration.ofMillis(300));
        static final WaitLimits UNHURRIED =
                new WaitLimits(Duration.ofMillis(250), Duration.ZERO, Duration.ofSeconds(1));
    }

    /** The first decision after a quiet time does not wait. */
    static OutboxGatheringWindow first(long now) {
        return new OutboxGatheringWindow(now, 1, false);
    }

    /** Later decisions wait for the next round. */
    OutboxGatheringWindow begin() {
        return new OutboxGatheringWindow(roundAt, decisions, true);
    }

    OutboxGatheringWindow withDecisionAt(long now, WaitLimits limits) {
        long longest = limits.max().toNanos();
        if (!begun) {
            return new OutboxGatheringWindow(now + Math.min(roundAt - now, longest), decisions + 1, false);
        }
        long pause = Math.clamp(
                decisions * limits.perDecision().toNanos(), limits.min().toNanos(), longest);
        return new OutboxGatheringWindow(now + Math.max(0, roundAt + pause - now), 1, false);
    }
}
