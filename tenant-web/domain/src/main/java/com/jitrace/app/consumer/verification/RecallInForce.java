package com.jitrace.app.consumer.verification;

import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.text.Texts;
import java.util.Map;

/**
 * A recall in force, as a {@link Verdict} shows it.
 *
 * @param scope product, lot, batch, unit or items
 * @param subject name of the product, label of the lot, or the batch's ref; "" for a unit
 * @param reason what is wrong, in the brand's words
 * @param remedy what to do, in the brand's words
 * @param translations by the language's tag
 */
public record RecallInForce(
        String scope, String subject, String reason, String remedy, Map<String, RecallNotice> translations) {
    public RecallInForce(String scope, String subject, String reason, String remedy) {
        this(scope, subject, reason, remedy, Map.of());
    }

    /** Whether only the chain's short code is at hand in place of the brand's words. */
    boolean lacksWords() {
        return remedy.isEmpty() && reason.matches("[a-z0-9-]*");
    }

    RecallInForce in(Texts reader) {
        return reader.pick(translations.keySet(), reason + remedy)
                .map(translations::get)
                .map(words -> new RecallInForce(scope, subject, words.reason(), words.remedy()))
                .orElse(this);
    }
}
