package com.jitrace.app.supply.recall;

import com.jitrace.app.identifier.PartyId;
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
        Map<PartyId, Reply> answers,
        long liftedItems) {
    /** What a holder did with the items. */
    public enum Answer {
        HELD,
        BACK
    }

    /**
     * A holder's answer.
     *
     * @param items that it had when it answered
     * @param arrivedSince how many of its present items it has received or taken back since
     */
    public record Reply(Answer answer, long items, long at, long arrivedSince) {
        /** How many of the items that the holder has now came after this answer. The brand may have recorded that for it. */
        public long unanswered(long itemsNow) {
            return Math.clamp(Math.max(arrivedSince, itemsNow - items), 0, itemsNow);
        }

        Reply withArrived(long count) {
            return new Reply(answer, items, at, count);
        }
    }
}
