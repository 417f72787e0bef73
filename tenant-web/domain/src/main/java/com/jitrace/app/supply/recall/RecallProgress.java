package com.jitrace.app.supply.recall;

import java.util.Map;
import java.util.Optional;

/**
 * A recall with where its items are now and what their holders answered.
 *
 * @param id its index in the log
 * @param subject the recalled goods in words
 * @param answers by party id
 */
public record RecallProgress(
        long id,
        String subject,
        Optional<RecallNotice> notice,
        RecallImpact effect,
        Map<String, Reply> answers,
        long liftedItems) {
    /** What a holder did with the items. */
    public enum Answer {
        HELD,
        BACK
    }

    /** An answer, with the number of items that the holder had when it first answered. */
    public record Reply(Answer answer, long items, long at) {}
}
