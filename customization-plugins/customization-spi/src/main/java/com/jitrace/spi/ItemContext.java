package com.jitrace.spi;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a pack knows about an item. Items with the same product, lot and history are asked about once.
 *
 * @param lot for a release, the lot that it names
 * @param steps all final ones, oldest first, without those that were corrected. For a rule, the earlier steps of the same file or
 *     document follow them. For the sections of a page, there are only the newest {@link #STEPS_MAX}.
 * @param passport the public values of its passport, by the ids of the fields; empty without one
 * @param settings the brand's
 * @param today at the place of the step, or else at the item's last place
 */
public record ItemContext(
        Product product,
        Optional<Lot> lot,
        Status status,
        Set<Flag> flags,
        List<ProcessStep> steps,
        Map<String, String> passport,
        Values settings,
        Instant now,
        LocalDate today) {
    public static final int STEPS_MAX = 200;

    public ItemContext {
        flags = Set.copyOf(flags);
        steps = List.copyOf(steps);
        passport = Map.copyOf(passport);
    }

    /** The same with the newest {@link #STEPS_MAX} steps, which fit on a page. */
    public ItemContext withNewestSteps() {
        List<ProcessStep> newest = steps.subList(Math.max(0, steps.size() - STEPS_MAX), steps.size());
        return new ItemContext(product, lot, status, flags, newest, passport, settings, now, today);
    }

    /** @param gtin 14 digits */
    public record Product(String gtin, String name, Values values) {}

    /**
     * @param label as printed
     * @param expires the last day on which its goods are sold
     */
    public record Lot(
            String label,
            Optional<LocalDate> made,
            Optional<LocalDate> expires,
            Optional<LocalDate> bestBefore,
            Values values) {}

    public enum Status {
        ISSUED,
        RELEASED,
        SOLD,
        /** Built into another item. */
        CONSUMED,
        CANCELLED,
        DESTROYED
    }

    public enum Flag {
        RECALLED,
        /** A buyer has registered it with its hidden code. */
        OWNED,
        /** Its owner has reported it as stolen. */
        STOLEN
    }

    /** Empty for an item without a lot. */
    public Values lotValues() {
        return lot.map(Lot::values).orElse(Values.NONE);
    }

    /** The steps with this name, oldest first. */
    public List<ProcessStep> steps(String name) {
        return steps.stream().filter(step -> step.name().equals(name)).toList();
    }

    /** The step with this name that was made last, whenever it was recorded. */
    public Optional<ProcessStep> last(String name) {
        return new StepHistory<>(steps, ProcessStep::name, ProcessStep::at).last(name, List.of());
    }
}
