package com.jitrace.app.consumer.ownership;

import com.jitrace.app.consumer.scananalysis.Addition;
import com.jitrace.app.consumer.scananalysis.CountingChecks;
import com.jitrace.app.consumer.scananalysis.Visit;
import com.jitrace.app.goods.code.CodeLookup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Counts typed hidden codes that suggest a copied label. It answers nothing, so the person who types learns nothing from it. */
@ApplicationScoped
public class CountingHiddenCodes {
    private final ClaimingItems claiming;
    private final CountingChecks counting;

    @Inject
    CountingHiddenCodes(ClaimingItems claiming, CountingChecks counting) {
        this.claiming = claiming;
        this.counting = counting;
    }

    /** @param key the public key for which the code was typed, or "" */
    public void count(OwnableItem item, String typed, String key, Visit visit) {
        if (!visit.person() || !CodeLookup.looksLikeHiddenCode(typed)) {
            return;
        }
        if (claiming.checkHiddenCode(item, typed) instanceof OwnerAnswer.Refused) {
            counting.count(item.checked(), visit, Addition.HiddenCode.WRONG);
        } else if (item.verdict()
                .owner()
                .filter(owner -> !owner.key().equals(key))
                .isPresent()) {
            counting.count(item.checked(), visit, Addition.HiddenCode.SECOND_CLAIM);
        }
    }
}
