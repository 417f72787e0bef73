package com.jitrace.app.sync.readmodel;

import java.time.Duration;
import java.util.List;

/**
 * How long goods usually take from a sender's place to a receiver.
 *
 * @param usualMillis 0 while it is not known
 */
public record TransitTime(long usualMillis) {
    /** So many of the newest shipments count. */
    public static final int SHIPMENTS_MAX = 50;

    private static final int SHIPMENTS_MIN = 3;
    private static final Duration ALLOWED_WHILE_UNKNOWN = Duration.ofDays(2);
    private static final Duration GRACE_MIN = Duration.ofHours(24);

    /** The median of these times. */
    public static TransitTime of(List<Long> millis) {
        return new TransitTime(
                millis.size() < SHIPMENTS_MIN
                        ? 0
                        : Math.max(1, millis.stream().sorted().toList().get(millis.size() / 2)));
    }

    /** From when on a shipment is late: half the usual time after it was expected, but at least a day. */
    public long due(long sentAt) {
        return sentAt
                + (usualMillis == 0
                        ? ALLOWED_WHILE_UNKNOWN.toMillis()
                        : usualMillis + Math.max(usualMillis / 2, GRACE_MIN.toMillis()));
    }
}
