package com.jitrace.app.consumer.dispute;

import com.jitrace.app.consumer.ownership.FirstOwnerClaimService;
import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import java.util.List;
import java.util.Optional;

/** What the brand can do in an open dispute. */
public enum DisputeAction {
    /** Marks the registration as disputed, and notifies its holder. */
    MARK,
    VOID,
    /** Removes the mark. */
    UPHOLD,
    /** Lets the buyer register the item. */
    ACCEPT,
    DECLINE;

    /** The steps that the record allows now. A case stays open as long as the mark, so that the mark is not forgotten. */
    static List<DisputeAction> possible(DisputeCase dispute, OwnableItem item) {
        Optional<ItemOwnership.Registration> registration =
                item.verdict().owner().map(ItemOwnership::registration);
        if (dispute.getDecision() != DisputeCase.Outcome.OPEN) {
            return List.of();
        } else if (registration.isEmpty()) {
            return dispute.getBuyerKey().isEmpty()
                            || FirstOwnerClaimService.obstacle(item.verdict()).isPresent()
                    ? List.of(DECLINE)
                    : List.of(ACCEPT, DECLINE);
        } else if (registration.get().disputedAt().isEmpty()) {
            return List.of(MARK, DECLINE);
        }
        return registration
                        .get()
                        .voidableFrom()
                        .filter(from -> from <= item.now())
                        .isPresent()
                ? List.of(VOID, UPHOLD)
                : List.of(UPHOLD);
    }
}
