package com.jitrace.app.consumer.ownership;

import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Erases what owners typed about an item: city and day of the purchase, and the words of proof links. The region stays on the chain. */
@ApplicationScoped
public class OwnerTextEraser {
    /** The subject of a request by the buyer, who may have handed the item on. */
    static final String PURCHASE = "purchase";

    private final OwnerActSubmitter ownerActSubmitter;

    private final OwnerProofLinkRepository ownerProofLinkRepository;
    private final CommitmentOpeningRepository commitmentOpeningRepository;

    @Inject
    OwnerTextEraser(
            OwnerActSubmitter ownerActSubmitter,
            OwnerProofLinkRepository ownerProofLinkRepository,
            CommitmentOpeningRepository commitmentOpeningRepository) {
        this.ownerActSubmitter = ownerActSubmitter;
        this.ownerProofLinkRepository = ownerProofLinkRepository;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
    }

    /** Gives the number of purchases concerned. */
    public OwnerRequestResult<Integer> erase(OwnableItem item, SignedOwnerRequest request) {
        if (request.subject().equals(PURCHASE)) {
            return item.askedByBuyer("erase", request)
                    .then(claim -> ownerActSubmitter.alone(item, () -> erasePurchases(item, claim.leafIndex())));
        }
        return item.askedBy("erase", request, SignedOwnerRequest.VALID_MAX)
                .then(owner -> ownerActSubmitter.alone(item, () -> {
                    ownerProofLinkRepository.endAll(item);
                    return erasePurchases(item, Long.MAX_VALUE);
                }));
    }

    private OwnerRequestResult<Integer> erasePurchases(OwnableItem item, long beforeLeaf) {
        List<ItemJourneyStep> purchases = ItemOwnership.purchases(item.verdict().events()).stream()
                .filter(event -> event.leafIndex() < beforeLeaf)
                .toList();
        purchases.forEach(event -> commitmentOpeningRepository.erase(event.opening()));
        return OwnerRequestResult.of(purchases.size());
    }
}
