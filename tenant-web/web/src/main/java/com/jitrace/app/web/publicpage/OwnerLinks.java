package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.ownership.ClaimingItems;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.Wording;
import com.jitrace.app.sync.readmodel.Owner;

/** The ways from a verdict's page into the app for owners. */
public record OwnerLinks(Verdict verdict, Wording wording) {
    public boolean claimable() {
        return ClaimingItems.obstacle(verdict).isEmpty();
    }

    /** The owner's public key, or "". */
    public String key() {
        return verdict.owner().map(Owner::key).orElse("");
    }

    public String link(String screen) {
        return "/m/?lang=" + wording.text().language().tag() + "#" + screen + "/" + verdict.code();
    }

    /** What the owner's own browser adds to the page. */
    public String certificate() {
        return verdict.owner()
                .map(owner -> wording.text()
                        .say(
                                "verdict.YOURS.text",
                                owner.certificate(),
                                wording.day(owner.since().blockTime())))
                .orElse("");
    }
}
