package com.jitrace.app.consumer.ownership;

import com.jitrace.app.sync.document.OpeningRepository;
import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.app.sync.readmodel.Owner;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Erases what owners typed about an item: city and day of the purchase, and the words of proof links. The region stays on the chain. */
@ApplicationScoped
public class ErasingOwnerWords {
    /** The subject of a request by the buyer, who may have handed the item on. */
    static final String PURCHASE = "purchase";

    private final OwnerRelay relay;

    private final OwnerLinkRepository ownerLinkRepository;
    private final OpeningRepository openingRepository;

    @Inject
    ErasingOwnerWords(OwnerRelay relay, OwnerLinkRepository ownerLinkRepository, OpeningRepository openingRepository) {
        this.relay = relay;
        this.ownerLinkRepository = ownerLinkRepository;
        this.openingRepository = openingRepository;
    }

    /** Gives the number of purchases concerned. */
    public OwnerAnswer<Integer> erase(OwnableItem item, OwnerRequest request) {
        if (request.subject().equals(PURCHASE)) {
            return item.askedByBuyer("erase", request)
                    .then(claim -> relay.alone(item, () -> erasePurchases(item, claim.leafIndex())));
        }
        return item.askedBy("erase", request, OwnerRequest.VALID_MAX)
                .then(owner -> relay.alone(item, () -> {
                    ownerLinkRepository.endAll(item);
                    return erasePurchases(item, Long.MAX_VALUE);
                }));
    }

    private OwnerAnswer<Integer> erasePurchases(OwnableItem item, long beforeLeaf) {
        List<ItemEvent> purchases = Owner.purchases(item.verdict().events()).stream()
                .filter(event -> event.leafIndex() < beforeLeaf)
                .toList();
        purchases.forEach(event -> openingRepository.erase(event.opening()));
        return OwnerAnswer.of(purchases.size());
    }
}
