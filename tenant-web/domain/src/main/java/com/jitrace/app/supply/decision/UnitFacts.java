package com.jitrace.app.supply.decision;

import com.jitrace.app.sync.readmodel.Run;
import java.util.List;

/**
 * What is known of a unit whose label was scanned, and of its contents.
 *
 * @param where the unit is; {@link ScanFacts.Whereabouts#ARRIVING_IN_UNIT} when it is inside another one
 * @param parts in ranges with equal facts
 */
public record UnitFacts(String id, ScanFacts.Whereabouts where, List<Stretch> parts) {
    /** Neighbouring parts of one batch of codes. */
    public record Stretch(String ref, Run.Span span, ScanFacts facts) {
        int count() {
            return span.last() - span.first() + 1;
        }
    }

    public UnitFacts {
        parts = List.copyOf(parts);
    }

    public int count() {
        return parts.stream().mapToInt(Stretch::count).sum();
    }
}
