package com.jitrace.app.consumer.ownership;

import com.jitrace.app.sync.document.Commitments;
import com.jitrace.app.sync.readmodel.Owner;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Erases what owners typed about an item: city and day of the purchase, and the words of proof links. The region stays on the chain. */
@ApplicationScoped
public class ErasingOwnerWords {
    private final OwnerRelay relay;
    private final Commitments commitments;

    @Inject
    ErasingOwnerWords(OwnerRelay relay, Commitments commitments) {
        this.relay = relay;
        this.commitments = commitments;
    }

    public OwnerAnswer<Owner> erase(OwnableItem item, OwnerRequest request) {
        return item.askedBy("erase", request, OwnerRequest.VALID_MAX)
                .then(owner -> relay.alone(item, session -> {
                    Owner.purchases(item.verdict().events())
                            .forEach(event -> commitments
                                    .opening(session, event.opening())
                                    .ifPresent(session::remove));
                    ShowingOwnership.endAll(session, item);
                    return OwnerAnswer.of(owner);
                }));
    }
}
