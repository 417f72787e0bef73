package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.background.Backoff;
import java.time.Duration;

/** When a route tries again, in milliseconds since 1970. */
public final class RouteRetrySchedule {
    /** Fewer failures in a row are taken for a restart of the other system. */
    public static final int FAILURES_REPORTED_AT = 3;

    public static final Backoff AFTER_FAILURE = Backoff.doubling(Duration.ofMinutes(1), Duration.ofHours(1));

    private static final Duration SOON = Duration.ofSeconds(10);

    private RouteRetrySchedule() {}

    /** While it waits for the chain, or for a file to be complete. */
    public static long soon(long now) {
        return now + SOON.toMillis();
    }
}
