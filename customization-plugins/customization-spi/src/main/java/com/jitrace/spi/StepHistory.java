package com.jitrace.spi;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * An item's steps in the order of their recording. It answers which step of a kind counts, for rules and pages alike.
 *
 * @param name gives a step's id
 * @param time gives the time at which a step was made
 */
public record StepHistory<T>(List<T> steps, Function<T, String> name, Function<T, Instant> time) {

    /**
     * The step of this kind that was made last, unless one that ends it was made after it. Of two with the same time, the one that was recorded later
     * counts as the later one.
     */
    public Optional<T> last(String kind, List<String> endedBy) {
        return steps.stream()
                .filter(step -> name.apply(step).equals(kind) || endedBy.contains(name.apply(step)))
                .reduce((earlier, later) -> time.apply(later).isBefore(time.apply(earlier)) ? earlier : later)
                .filter(step -> name.apply(step).equals(kind));
    }
}
