package com.jitrace.app.consumer.campaign;

import com.jitrace.app.text.PhraseBook;
import com.jitrace.app.text.Texts;

/**
 * What an item's buyer is offered.
 *
 * @param collected whether this item's voucher was given already
 */
public record VoucherOffer(Campaign campaign, PhraseBook phrases, boolean collected) {
    /** For a preview. */
    public static VoucherOffer sample(Texts reader) {
        return new VoucherOffer(
                new Campaign("", reader.say("voucher.title"), "", "", "", "", 0, 0, false, 1, 0),
                PhraseBook.EMPTY,
                false);
    }

    public String title(Texts reader) {
        return phrases.say(campaign.title(), reader);
    }

    public String terms(Texts reader) {
        return phrases.say(campaign.terms(), reader);
    }
}
