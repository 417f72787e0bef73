package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;

/** The moment from which something must be refused. Close to it both answers are right, because it may pass while a test runs. */
record End(Instant moment) {
    private static final Duration CLOSE = Duration.ofHours(1);

    static End at(long millis) {
        return new End(Instant.ofEpochMilli(millis));
    }

    /** Whether the end is so far ahead that it cannot pass during the test. */
    boolean isFarAhead() {
        return Instant.now().isBefore(moment.minus(CLOSE));
    }

    boolean isLongPast() {
        return Instant.now().isAfter(moment.plus(CLOSE));
    }

    /** Fails if something has ended too early, or lasts too long. */
    void agreesWith(boolean lasts, String what) {
        assertThat(lasts ? isLongPast() : isFarAhead())
                .withFailMessage("%s %s, and its end is %s", what, lasts ? "still lasts" : "has ended", moment)
                .isFalse();
    }
}
