package com.jitrace.app.consumer.dispute;

import com.jitrace.app.consumer.ownership.ClaimRightRepository;
import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.ItemName;
import java.util.List;
import org.hibernate.Session;

/**
 * A request that the brand decides about an item's registration. Both parties' words are erased by the decision.
 *
 * @param buyerKey "" if the brand opened it
 * @param outboxId of the brand's last step on the chain, or 0
 */
public record DisputeCase(
        String id,
        ItemName item,
        String buyerKey,
        String buyerWords,
        String holderWords,
        long openedAt,
        Outcome decision,
        long outboxId) {
    public enum Outcome {
        OPEN,
        DECLINED,
        ACCEPTED
    }

    static List<DisputeCase> where(Session session, Sql condition) {
        return Sql.of(
                        "SELECT id, item, buyer_key, buyer_words, holder_words, opened_at, decision, outbox_id"
                                + " FROM owner_dispute WHERE ?",
                        condition)
                .list(
                        session,
                        row -> new DisputeCase(
                                row.getString(1),
                                ItemName.parse(row.getString(2)),
                                row.getString(3),
                                row.getString(4),
                                row.getString(5),
                                row.getLong(6),
                                Outcome.valueOf(row.getString(7)),
                                row.getLong(8)));
    }

    static List<DisputeCase> openOf(Session session, OwnableItem item) {
        return where(session, Sql.of("item = ? AND decision = 'OPEN'", item.id()));
    }

    /** Replaces a decided case of the same key. */
    static void open(Session session, String id, OwnableItem item, String buyerKey, String words) {
        Sql.of(
                        "REPLACE INTO owner_dispute (id, item, buyer_key, buyer_words, opened_at, decision) VALUES (?, 'OPEN')",
                        List.of(id, item.id(), buyerKey, words, item.now()))
                .execute(session);
        new ClaimRightRepository(session, item).noteCodeKnown();
    }

    void close(Session session, Outcome outcome) {
        Sql.of(
                        "UPDATE owner_dispute SET decision = ?, buyer_words = '', holder_words = '' WHERE id = ?",
                        outcome.name(),
                        id)
                .execute(session);
    }
}
