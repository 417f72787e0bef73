package com.jitrace.app.organisation.background;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The pauses after failures in a row; the last one repeats. */
public record Backoff(List<Duration> pauses) {
    public Backoff {
        pauses = List.copyOf(pauses);
        if (pauses.isEmpty()) {
            throw new IllegalArgumentException("a backoff needs a pause");
        }
    }

    /** Takes the pauses in the form of ISO 8601, like "PT5M". */
    public static Backoff of(String... pauses) {
        return new Backoff(Stream.of(pauses).map(Duration::parse).toList());
    }

    public static Backoff doubling(Duration shortest, Duration longest) {
        if (!shortest.isPositive()) {
            throw new IllegalArgumentException("a pause of " + shortest + " cannot double");
        }
        Stream<Duration> growing =
                Stream.iterate(shortest, pause -> pause.compareTo(longest) < 0, pause -> pause.multipliedBy(2));
        return new Backoff(Stream.concat(growing, Stream.of(longest)).toList());
    }

    /** The pause after a failure that so many others came before. */
    public Duration pause(int earlierFailures) {
        return pauses.get(Math.clamp(earlierFailures, 0, pauses.size() - 1));
    }

    /** The end of that pause; times are milliseconds since 1970. */
    public long retryAt(long now, int earlierFailures) {
        return now + pause(earlierFailures).toMillis();
    }

    public Duration shortest() {
        return pauses.getFirst();
    }

    public Duration longest() {
        return pauses.getLast();
    }
}
