package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.KeptEvent;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code epcis_anchor} in the open database. */
@Dependent
class EpcisAnchorRepository {
    record Anchor(long firstEvent, EventCommitments commitments, List<Hash> leaves, String batch) {}

    private final Session session;

    @Inject
    EpcisAnchorRepository(Session session) {
        this.session = session;
    }

    List<String> lockLeaves(long firstEvent, long submission) {
        return Sql.of(
                        "SELECT leaves FROM epcis_anchor WHERE first_event = ? AND outbox_id = ? FOR UPDATE",
                        firstEvent,
                        submission)
                .texts(session);
    }

    Anchor anchorOf(long valueId) {
        return Sql.of(
                        "SELECT first_event, seed, leaves, batch_id FROM epcis_anchor WHERE first_event <= ? ORDER BY first_event DESC LIMIT 1",
                        valueId)
                .list(
                        session,
                        row -> new Anchor(
                                row.getLong("first_event"),
                                new EventCommitments(row.getString("seed")),
                                Hash.split(row.getString("leaves")),
                                row.getString("batch_id")))
                .getFirst();
    }

    void insert(long first, OpenCapture capture, EventCommitments commitments, List<KeptEvent> all) {
        Sql.of(
                        "INSERT INTO epcis_anchor (first_event, capture, account_id, seed, leaves) VALUES (?)",
                        List.of(
                                first,
                                capture.id,
                                capture.account,
                                commitments.seed(),
                                Hash.joined(commitments.leaves(all))))
                .execute(session);
    }
}
