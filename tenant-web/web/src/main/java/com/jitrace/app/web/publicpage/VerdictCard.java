package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.campaign.VoucherOffer;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.text.Texts;
import java.util.Optional;
import java.util.Set;

/** The card at the top of an item's page: the verdict's colour and words, and the one main button. */
public final class VerdictCard {
    /** @param id tells the kinds of button apart */
    public record Button(String id, String words, String address) {}

    private final ItemPage page;
    private final VerdictWording wording;
    private final ItemPageParameters asked;
    private final Texts text;
    private final boolean capScanned;

    /** @param capScanned whether this browser has just scanned a hidden code for the item, which may be wrong */
    VerdictCard(ItemPage page, VerdictWording wording, ItemPageParameters asked, boolean capScanned) {
        this.page = page;
        this.wording = wording;
        this.asked = asked;
        this.text = wording.text();
        this.capScanned = capScanned;
    }

    /** A scanned hidden code is checked only by the button, against guessing. Until then, a forged cap must not read as good news. */
    public boolean isCapUnchecked() {
        boolean unused = wording.verdict().unsealing().isEmpty()
                && page.productSection().offer().stream().noneMatch(VoucherOffer::collected);
        return capScanned
                && unused
                && wording.earnsVoucher()
                && (usesHiddenCode() || page.owning().claimable());
    }

    /** Whether the main button is that of the form for the scanned hidden code. */
    public boolean usesHiddenCode() {
        return capScanned
                && (!wording.warns() || wording.warnsOnlyOfOwner())
                && (page.sealSection().opens()
                        || page.productSection().offerForHiddenCode().stream().anyMatch(offer -> !offer.collected()));
    }

    public String colour() {
        return isCapUnchecked() ? "grey" : wording.colour();
    }

    /** The colour whose symbol is shown. A blue answer has the sign of a warning if something stops the item. */
    public String symbol() {
        return colour().equals("blue") && wording.warns() ? "amber" : colour();
    }

    public String headline() {
        return isCapUnchecked() ? text.say("verdict.CAP.head") : wording.headline();
    }

    public String advice() {
        return isCapUnchecked() ? text.say("verdict.CAP.text") : wording.advice();
    }

    /** A red answer has no rows, because one of them could reassure; nor has a code without an item. */
    public Optional<VerdictRows> rows() {
        Verdict verdict = wording.verdict();
        boolean hasItem = !Set.of(VerdictState.UNKNOWN, VerdictState.MISTYPED, VerdictState.UNAVAILABLE)
                .contains(verdict.state());
        return hasItem && !colour().equals("red")
                ? Optional.of(new VerdictRows(page, wording, isCapUnchecked()))
                : Optional.empty();
    }

    /** What the record says of a sale and its owner, as far as the headline does not. */
    public String sale() {
        return String.join(text.betweenSentences(), wording.aboutTheSale());
    }

    public Button button() {
        VerdictState state = wording.verdict().state();
        if (state == VerdictState.UNAVAILABLE) {
            return new Button("again", text.say("m.again"), asked.forLocation(asked.location()));
        } else if (state == VerdictState.MISTYPED) {
            return another();
        } else if (state == VerdictState.RECALLED || (wording.warns() && colour().equals("blue"))) {
            return page.contact()
                    .map(address -> new Button("contact", text.say("page.contact"), address))
                    .orElseGet(this::reportNow);
        } else if (wording.warns()) {
            return reportNow();
        } else if (page.owning().claimable()) {
            return claim();
        }
        return isOtherRegion() ? reportShop() : another();
    }

    /** Whether the main button is of this kind, so that the page needs no other way to the same thing. */
    public boolean leadsTo(String id) {
        return !usesHiddenCode() && button().id().equals(id);
    }

    private Button reportNow() {
        return new Button("report-now", text.say("page.report"), report());
    }

    public Button reportShop() {
        return new Button("report-shop", text.say("page.report-shop"), reportOf("UNAUTHORISED_SELLER"));
    }

    public Button claim() {
        return new Button(
                "claim",
                text.say(wording.verdict().state() == VerdictState.SOLD ? "owning.certificate" : "owning.bought"),
                page.owning().claimLink());
    }

    public Button another() {
        return new Button(
                "another", text.say("page.another"), "/?lang=" + text.language().tag());
    }

    public boolean isOtherRegion() {
        return wording.isMeantForOtherRegion();
    }

    /** The address of the report form. */
    public String report() {
        return "/report" + asked.address().path() + "?" + asked.kept() + asked.namedPlace();
    }

    /** The address of the report form with a kind of report chosen. */
    public String reportOf(String kind) {
        return report() + "&kind=" + kind;
    }
}
