package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.PartyId;
import java.util.List;

/**
 * Recognises the steps that a brand has recorded for a partner. The chain has each as the brand's order to ship the goods to itself, its receipt,
 * and then the sale, or a new case and its shipment; people are shown one step. A correction of such a step, and a buyer's return of a
 * reported sale, are followed by the brand's order that restores the goods to the partner.
 *
 * @param way the events of one item, oldest first
 */
public record MovementOnBehalfDetector(List<ItemJourneyStep> way) {

    /** Whether the event is only a means for the next one, or completes the one before. */
    public boolean isMeans(int at) {
        return isRestoration(at) || (at + 1 < way.size() && orderOf(at + 1) >= 0);
    }

    /** Whether the event is the order that restores goods to a partner's stock. It is no new shipment. */
    public boolean isRestoration(int at) {
        return at > 0
                && !way.get(at).fromParty().isEmpty()
                && List.of("correct", "return").contains(way.get(at - 1).act())
                && isSameStep(way.get(at - 1), way.get(at));
    }

    /** The partner for which the brand recorded the item's sale; "" if the item has moved since, or its seller recorded the sale. */
    public PartyId reportedSeller() {
        for (int at = way.size() - 1; at >= 0; at--) {
            if (ItemJourneyStep.CORRECTABLE_ACTS.contains(way.get(at).act())) {
                return way.get(at).act().equals("sell") ? partner(at) : PartyId.NONE;
            }
        }
        return PartyId.NONE;
    }

    /** The partner for which the brand recorded this event, or "". */
    public PartyId partner(int at) {
        int order = orderOf(at);
        ItemJourneyStep first = way.get(order < 0 ? at : order);
        boolean handedOn =
                !first.fromParty().isEmpty() && !first.toParty().equals(first.author()) && !isRestoration(at);
        return order >= 0 || handedOn ? first.prior().custody().holder() : PartyId.NONE;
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
