package com.jitrace.app.consumer.campaign;

import com.jitrace.app.text.PhraseBook;
import com.jitrace.app.text.Texts;

/**
 * What an item's buyer is offered.
 *
 * @param collected whether this item's voucher was given already
 */
public record VoucherOffer(Campaign campaign, PhraseBook phrases, boolean collected) {
    public String title(Texts reader) {
        return phrases.say(campaign.title(), reader);
    }

    public String terms(Texts reader) {
        return phrases.say(campaign.terms(), reader);
    }
}
