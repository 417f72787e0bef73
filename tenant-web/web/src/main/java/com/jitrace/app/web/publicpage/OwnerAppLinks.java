package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.ownership.FirstOwnerClaimService;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.goods.code.HiddenCodeUrl;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.ArrayList;
import java.util.List;

/**
 * The ways from a verdict's page into the app for owners.
 *
 * @param capScanned whether this browser has just scanned or typed the hidden code
 */
public record OwnerAppLinks(Verdict verdict, VerdictWording wording, boolean hasHiddenCode, boolean capScanned) {
    /** The buyer of an unreleased item cannot register it, but can tell the brand there. */
    public boolean claimable() {
        return verdict.state() == VerdictState.NOT_RELEASED
                || (hasHiddenCode
                        && !verdict.isLostOrStolen()
                        && FirstOwnerClaimService.obstacle(verdict).isEmpty());
    }

    /** The owner's public key, or "". */
    public String key() {
        return verdict.owner().map(ItemOwnership::key).orElse("");
    }

    public String link(String screen) {
        return link(wording.text().language(), screen, verdict.code());
    }

    static String link(Language language, String screen, String code) {
        return "/m/?lang=" + language.tag() + "#" + screen + "/" + code;
    }

    /** A scanned hidden code is added by a redirect, so that no page has it, and a link that is copied gives nothing away. */
    public String claimLink() {
        return capScanned
                ? HiddenCodeUrl.PATH + verdict.code() + "?claim=yes&lang="
                        + wording.text().language().tag()
                : link("claim");
    }

    /** The numbers by which a buyer tells that a proof link is for this item. */
    public String numbers() {
        IssuedItem item = verdict.item().orElseThrow();
        return wording.text()
                .say(
                        "owning.numbers",
                        item.ref() + "/" + item.index(),
                        verdict.owner().orElseThrow().certificate());
    }

    /** @param screen of the app, where the owner acts on it */
    public record Warning(String sentence, String button, String screen) {}

    /** What the owner's own browser shows in red. */
    public List<Warning> warnings() {
        Texts text = wording.text();
        List<Warning> all = new ArrayList<>();
        if (verdict.recall().isPresent()) {
            all.add(new Warning(text.say("m.item.recalled"), text.say("owning.open"), "item"));
        }
        verdict.owner()
                .flatMap(ItemOwnership::recovery)
                .ifPresent(key -> all.add(new Warning(
                        text.say("m.veto.ask", verdict.brand()) + " "
                                + text.say("m.veto.text", wording.day(key.from())),
                        text.say("m.veto"),
                        "veto")));
        if (verdict.owner().flatMap(owner -> owner.registration().disputedAt()).isPresent()) {
            all.add(new Warning(text.say("m.dispute.notice", verdict.brand()), text.say("owning.open"), "dispute"));
        }
        return all;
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
