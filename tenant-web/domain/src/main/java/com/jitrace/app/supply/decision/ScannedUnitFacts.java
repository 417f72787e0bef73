package com.jitrace.app.supply.decision;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.IndexSpan;
import java.util.List;

/**
 * What is known of a unit whose label was scanned, and of its contents.
 *
 * @param where the unit is; {@link GateScanFacts.Whereabouts#ARRIVING_IN_UNIT} when it is inside another one
 * @param parts in ranges with equal facts
 */
public record ScannedUnitFacts(String id, GateScanFacts.Whereabouts where, List<Stretch> parts) {
    /** Neighbouring parts of one batch of codes. */
    public record Stretch(BatchRef ref, IndexSpan span, GateScanFacts facts) {
        int count() {
            return span.count();
        }
    }

    public ScannedUnitFacts {
        parts = List.copyOf(parts);
    }

    public int count() {
        return parts.stream().mapToInt(Stretch::count).sum();
    }
}
