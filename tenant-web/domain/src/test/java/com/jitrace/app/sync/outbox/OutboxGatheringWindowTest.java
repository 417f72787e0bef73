package com.jitrace.app.sync.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.sync.outbox.OutboxGatheringWindow.WaitLimits;
import org.junit.jupiter.api.Test;

class OutboxGatheringWindowTest {
    private static final long MILLI = 1_000_000;

    /** The longest wait of decisions that come at an even rate. */
    private static long longestWaitMillis(int millisBetween, WaitLimits limits) {
        OutboxGatheringWindow gathering = OutboxGatheringWindow.first(0);
        long longest = 0;
        for (int decision = 1; decision < 1_000; decision++) {
            long now = MILLI * millisBetween * decision;
            gathering = (gathering.roundAt() <= now ? gathering.begin() : gathering).withDecisionAt(now, limits);
            longest = Math.max(longest, gathering.roundAt() - now);
        }
        return longest / MILLI;
    }

    @Test
    void aFewDecisionsDoNotWait() {
        assertThat(longestWaitMillis(60, WaitLimits.USUAL)).isZero();
    }

    @Test
    void manyDecisionsWaitLongerButNotWithoutEnd() {
        assertThat(longestWaitMillis(2, WaitLimits.USUAL)).isBetween(250L, 300L);
    }

    @Test
    void unhurriedDecisionsWaitUpToASecondIfTheyAreFrequent() {
        assertThat(longestWaitMillis(60, WaitLimits.UNHURRIED)).isBetween(900L, 1_000L);
        assertThat(longestWaitMillis(300, WaitLimits.UNHURRIED)).isZero();
    }

    @Test
    void aUsualDecisionDoesNotWaitLongerBehindUnhurriedOnes() {
        assertThat(new OutboxGatheringWindow(1_000 * MILLI, 5, false)
                        .withDecisionAt(0, WaitLimits.USUAL)
                        .roundAt())
                .isEqualTo(300 * MILLI);
    }

    @Test
    void aRoundThatIsOverdueIsNotPostponed() {
        assertThat(new OutboxGatheringWindow(0, 5, false)
                        .withDecisionAt(MILLI, WaitLimits.UNHURRIED)
                        .roundAt())
                .isZero();
    }

    @Test
    void theWaitEndsWithTheRush() {
        assertThat(new OutboxGatheringWindow(0, 500, true).withDecisionAt(400 * MILLI, WaitLimits.USUAL))
                .isEqualTo(OutboxGatheringWindow.first(400 * MILLI));
    }
}
