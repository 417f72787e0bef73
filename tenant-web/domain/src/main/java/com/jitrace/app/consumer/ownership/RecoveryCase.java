package com.jitrace.app.consumer.ownership;

import com.jitrace.app.sync.readmodel.Owner;
import java.util.Optional;

/**
 * A person's request that the brand gives an item a new key.
 *
 * @param words why the brand should believe it; erased by the decision
 * @param outboxId of the announcement, or 0
 */
public record RecoveryCase(
        String id, String code, String key, String words, long askedAt, Stage decision, long outboxId) {
    /** The first three are stored; the others follow from the record. */
    public enum Stage {
        ASKED,
        DECLINED,
        ANNOUNCED,
        DUE,
        STOPPED,
        DONE
    }

    Stage stage(OwnershipQueries ownershipQueries, OwnableItem item) {
        Optional<Owner> owner = item.verdict().owner();
        if (owner.filter(now -> now.key().equals(key)).isPresent()) {
            return Stage.DONE;
        } else if (decision != Stage.ANNOUNCED) {
            return decision;
        }
        return owner.flatMap(Owner::recovery)
                .filter(announced -> announced.key().equals(key))
                .map(announced -> announced.from() <= item.now() ? Stage.DUE : Stage.ANNOUNCED)
                .orElseGet(() -> ownershipQueries.isOnItsWay(outboxId, item) ? Stage.ANNOUNCED : Stage.STOPPED);
    }
}
