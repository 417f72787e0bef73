package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** The last act that was relayed for each item. Its row is also the item's lock. */
@Dependent
class LastOwnerActRepository {
    record LastAct(long sequence, String digest, long outboxId) {}

    private final Session session;

    @Inject
    LastOwnerActRepository(Session session) {
        this.session = session;
    }

    void lockItem(String item) {
        Sql.of("INSERT INTO owner_act (item) VALUES (?) ON DUPLICATE KEY UPDATE item = item", item)
                .execute(session);
    }

    void setLastAct(long sequence, String digest, long outboxId, String item) {
        Sql.of(
                        "UPDATE owner_act SET owner_sequence = ?, digest = ?, outbox_id = ? WHERE item = ?",
                        sequence,
                        digest,
                        outboxId,
                        item)
                .execute(session);
    }

    Optional<LastAct> lastAct(String item) {
        return Sql.of("SELECT owner_sequence, digest, outbox_id FROM owner_act WHERE item = ?", item)
                .first(
                        session,
                        row -> new LastAct(
                                row.getLong("owner_sequence"), row.getString("digest"), row.getLong("outbox_id")));
    }
}
