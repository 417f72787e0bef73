package com.jitrace.app.goods.outcome;

import com.jitrace.app.extension.PackFinding;
import java.util.List;
import java.util.Optional;

/** Result of recording what happened to items. */
public sealed interface RecordingResult {
    /**
     * Recorded, and on its way to the chain.
     *
     * @param outboxIds rows in the organisation's outbox, at least one for each brand of the items; none for the reported sale of recalled
     *     items, which the chain does not take
     * @param unit the unit of a packing or unpacking
     * @param leftOut the items of a corrected record that have had a further step, and stay as they are
     * @param findings warnings and notes of industry packs
     */
    record Waiting(
            List<Long> outboxIds,
            int items,
            Optional<Unit> unit,
            List<ItemRangeOrUnit> leftOut,
            List<PackFinding> findings)
            implements RecordingResult {
        public Waiting(List<Long> outboxIds, int items, Optional<Unit> unit) {
            this(outboxIds, items, unit, List.of(), List.of());
        }

        public Waiting(List<Long> outboxIds, int items) {
            this(outboxIds, items, Optional.empty());
        }

        public Waiting {
            outboxIds = List.copyOf(outboxIds);
            leftOut = List.copyOf(leftOut);
        }

        public Waiting without(List<ItemRangeOrUnit> goods) {
            return new Waiting(outboxIds, items, unit, goods, findings);
        }

        public Waiting with(List<PackFinding> found) {
            return new Waiting(outboxIds, items, unit, leftOut, found);
        }
    }

    /**
     * A case or pallet.
     *
     * @param label the number on its label, or its id when it has none
     */
    record Unit(String id, String label) {}

    /** Nothing was recorded. */
    record NotRecorded(List<MovementRefusal> refusals) implements RecordingResult {
        public NotRecorded {
            refusals = List.copyOf(refusals);
        }
    }
}
