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

    /** An answer, with the most items that the holder had when it answered. */
    public record Reply(Answer answer, long items, long at) {
        /** How many of the items that the holder has now came after this answer, at least. */
        public long unanswered(long itemsNow) {
            return Math.max(0, itemsNow - items);
        }
    }
}
