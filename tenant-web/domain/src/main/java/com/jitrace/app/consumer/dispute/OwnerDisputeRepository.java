package com.jitrace.app.consumer.dispute;

import com.jitrace.app.consumer.ownership.ClaimRightRepository;
import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.ItemName;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code owner_dispute} in the open database. */
@Dependent
class OwnerDisputeRepository {

    private final Session session;
    private final ClaimRightRepository claimRightRepository;

    @Inject
    OwnerDisputeRepository(Session session, ClaimRightRepository claimRightRepository) {
        this.session = session;
        this.claimRightRepository = claimRightRepository;
    }

    private List<DisputeCase> where(Sql condition) {
        return Sql.of(
                        "SELECT id, item, buyer_key, buyer_words, holder_words, opened_at, decision, outbox_id"
                                + " FROM owner_dispute WHERE ?",
                        condition)
                .list(
                        session,
                        row -> new DisputeCase(
                                row.getString("id"),
                                ItemName.parse(row.getString("item")),
                                row.getString("buyer_key"),
                                row.getString("buyer_words"),
                                row.getString("holder_words"),
                                row.getLong("opened_at"),
                                DisputeCase.Outcome.valueOf(row.getString("decision")),
                                row.getLong("outbox_id")));
    }

    List<DisputeCase> openOf(OwnableItem item) {
        return where(Sql.of("item = ? AND decision = 'OPEN'", item.id()));
    }

    /** Replaces a decided case of the same key. */
    void insert(String id, OwnableItem item, String buyerKey, String words) {
        Sql.of(
                        "REPLACE INTO owner_dispute (id, item, buyer_key, buyer_words, opened_at, decision) VALUES (?, 'OPEN')",
                        List.of(id, item.id(), buyerKey, words, item.now()))
                .execute(session);
        claimRightRepository.noteCodeKnown(item);
    }

    void close(DisputeCase disputeCase, DisputeCase.Outcome outcome) {
        Sql.of(
                        "UPDATE owner_dispute SET decision = ?, buyer_words = '', holder_words = '' WHERE id = ?",
                        outcome.name(),
                        disputeCase.id())
                .execute(session);
    }

    /** An acceptance that was used, or replaced by another, is over. */
    Optional<DisputeCase.Outcome> outcome(OwnableItem item, String key) {
        return where(DisputeQueries.ofBuyer(item, key)).stream()
                .map(DisputeCase::decision)
                .filter(outcome -> outcome != DisputeCase.Outcome.ACCEPTED || claimRightRepository.isGranted(item, key))
                .findFirst();
    }

    long countOpen() {
        return Sql.of("SELECT COUNT(*) FROM owner_dispute WHERE decision = 'OPEN'")
                .number(session);
    }

    void setSubmission(long outboxId, String disputeCaseId) {
        Sql.of("UPDATE owner_dispute SET outbox_id = ? WHERE id = ?", outboxId, disputeCaseId)
                .execute(session);
    }

    List<DisputeCase> page(long offset, int rowsMax) {
        return where(Sql.of(
                "TRUE ORDER BY decision <> 'OPEN', IF(decision = 'OPEN', opened_at, -opened_at), id LIMIT ? OFFSET ?",
                rowsMax,
                offset));
    }

    Optional<DisputeCase> find(String id) {
        return where(Sql.of("id = ?", Sql.ascii(id))).stream().findFirst();
    }
}
