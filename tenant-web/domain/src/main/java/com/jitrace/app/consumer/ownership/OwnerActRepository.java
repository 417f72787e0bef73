package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code owner_act} in the open database. */
@Dependent
class OwnerActRepository {
    record LastAct(long sequence, String digest, long outboxId) {}

    private final Session session;

    @Inject
    OwnerActRepository(Session session) {
        this.session = session;
    }

    void lockItem(String ownableItemId) {
        Sql.of("INSERT INTO owner_act (item) VALUES (?) ON DUPLICATE KEY UPDATE item = item", ownableItemId)
                .execute(session);
    }

    void setLastAct(long sequence, String digest, long id, String ownableItemId) {
        Sql.of(
                        "UPDATE owner_act SET owner_sequence = ?, digest = ?, outbox_id = ? WHERE item = ?",
                        sequence,
                        digest,
                        id,
                        ownableItemId)
                .execute(session);
    }

    List<LastAct> lastAct(String ownableItemId) {
        return Sql.of("SELECT owner_sequence, digest, outbox_id FROM owner_act WHERE item = ?", ownableItemId)
                .list(
                        session,
                        row -> new LastAct(
                                row.getLong("owner_sequence"), row.getString("digest"), row.getLong("outbox_id")));
    }
}
