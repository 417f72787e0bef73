package com.jitrace.app.consumer.ownership;

import com.jitrace.app.consumer.scananalysis.CheckCountIncrement;
import com.jitrace.app.consumer.scananalysis.CheckCountWorker;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.goods.code.CodeLookup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Counts typed hidden codes that suggest a copied label. It answers nothing, so the person who types learns nothing from it. */
@ApplicationScoped
public class HiddenCodeUseCounter {
    private final FirstOwnerClaimService firstOwnerClaimService;
    private final CheckCountWorker checkCountWorker;

    @Inject
    HiddenCodeUseCounter(FirstOwnerClaimService firstOwnerClaimService, CheckCountWorker checkCountWorker) {
        this.firstOwnerClaimService = firstOwnerClaimService;
        this.checkCountWorker = checkCountWorker;
    }

    /** @param key the public key for which the code was typed, or "" */
    public void count(OwnableItem item, String typed, String key, CheckVisitorData visit) {
        if (!visit.person() || !CodeLookup.looksLikeHiddenCode(typed)) {
            return;
        }
        if (firstOwnerClaimService.checkHiddenCode(item, typed) instanceof OwnerRequestResult.Refused) {
            checkCountWorker.count(item.checked(), visit, CheckCountIncrement.HiddenCode.WRONG);
        } else if (item.verdict()
                .owner()
                .filter(owner -> !owner.key().equals(key))
                .isPresent()) {
            checkCountWorker.count(item.checked(), visit, CheckCountIncrement.HiddenCode.SECOND_CLAIM);
        }
    }
}
