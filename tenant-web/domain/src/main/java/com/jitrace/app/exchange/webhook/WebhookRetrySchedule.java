package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.background.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.Set;

/** When a failed message is tried again; the pauses are those of the example in Standard Webhooks 1.0.0. */
final class WebhookRetrySchedule {
    /** A webhook whose attempts have all failed for this long is switched off. */
    static final Duration FAILING_MAX = Duration.ofHours(75);

    private static final Backoff OF_MESSAGE =
            Backoff.of("PT5S", "PT5M", "PT30M", "PT2H", "PT5H", "PT10H", "PT14H", "PT20H", "PT24H");
    static final int TOO_MANY_REQUESTS = 429;

    private static final Duration RETRY_AFTER_MAX = Duration.ofHours(24);
    private static final Backoff OF_RECEIVER = Backoff.doubling(Duration.ofSeconds(1), Duration.ofMinutes(5));

    /** These say nothing against the message, so the next one would fail too; 0 is no answer. */
    private static final Set<Integer> UNAVAILABLE = Set.of(0, TOO_MANY_REQUESTS, 502, 503, 504);

    private WebhookRetrySchedule() {}

    /** Empty after the last attempt. The id adds up to a tenth, so that messages which failed together do not return together. */
    static Optional<Duration> ofMessage(String id, int earlierFailures) {
        return OF_MESSAGE.pauses().stream()
                .skip(earlierFailures)
                .findFirst()
                .map(pause -> pause.plus(pause.dividedBy(1_000).multipliedBy(Math.floorMod(id.hashCode(), 100))));
    }

    /** How long the receiver gets no message at all. */
    static Duration ofReceiver(int status, Optional<String> retryAfter, int earlierFailures, Instant now) {
        if (!UNAVAILABLE.contains(status)) {
            return Duration.ZERO;
        }
        long own = OF_RECEIVER.pause(earlierFailures).toSeconds();
        long asked = retryAfter.map(header -> seconds(header, now)).orElse(0L);
        return Duration.ofSeconds(Math.clamp(asked, own, RETRY_AFTER_MAX.toSeconds()));
    }

    /** Seconds or a date (RFC 9110, section 10.2.3); anything else asks for no pause. */
    private static long seconds(String retryAfter, Instant now) {
        try {
            return retryAfter.matches("[0-9]{1,18}")
                    ? Long.parseLong(retryAfter)
                    : Duration.between(
                                    now,
                                    ZonedDateTime.parse(retryAfter, DateTimeFormatter.RFC_1123_DATE_TIME)
                                            .toInstant())
                            .toSeconds();
        } catch (DateTimeParseException unreadable) {
            return 0;
        }
    }
}
