package com.jitrace.app.sync.readmodel;

import java.util.List;

/**
 * Recognises the steps that a brand has recorded for a partner. The chain has each as the brand's order to ship the goods to itself, its receipt,
 * and then the sale, or a new case and its shipment; people are shown one step.
 *
 * @param way the events of one item, oldest first
 */
public record MovementOnBehalfDetector(List<ItemJourneyStep> way) {

    /** Whether the event is only a means for the next one. */
    public boolean isMeans(int at) {
        return at + 1 < way.size() && orderOf(at + 1) >= 0;
    }

    /** The partner for which the brand recorded this event, or "". */
    public String partner(int at) {
        int order = orderOf(at);
        ItemJourneyStep first = way.get(order < 0 ? at : order);
        boolean handedOn = !first.fromParty().isEmpty() && !first.toParty().equals(first.author());
        return order >= 0 || handedOn ? first.prior().custody().holder() : "";
    }

    /** The index of the brand's order to itself that this later event belongs to, or -1. */
    private int orderOf(int at) {
        ItemJourneyStep event = way.get(at);
        for (int before = at - 1; before >= 0 && isSameStep(way.get(before), event); before--) {
            ItemJourneyStep earlier = way.get(before);
            if (!earlier.fromParty().isEmpty() && earlier.toParty().equals(earlier.author())) {
                return event.fromParty().isEmpty() ? before : -1;
            }
        }
        return -1;
    }

    private static boolean isSameStep(ItemJourneyStep one, ItemJourneyStep other) {
        return one.author().equals(other.author())
                && one.capturedAt() == other.capturedAt()
                && one.height() == other.height();
    }
}
