package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code owner_recovery} in the open database. */
@Dependent
class OwnerRecoveryRepository {

    private final Session session;
    private final OwnershipQueries ownershipQueries;

    @Inject
    OwnerRecoveryRepository(Session session, OwnershipQueries ownershipQueries) {
        this.session = session;
        this.ownershipQueries = ownershipQueries;
    }

    Optional<RecoveryCase.Stage> stage(OwnableItem item, String key) {
        return where(Sql.of("item = ? AND new_key = ?", item.id(), Sql.ascii(key))).stream()
                .findFirst()
                .map(one -> one.stage(ownershipQueries, item));
    }

    List<RecoveryCase> where(Sql condition) {
        return Sql.of(
                        "SELECT id, code, new_key, words, asked_at, decision, outbox_id FROM owner_recovery WHERE ?",
                        condition)
                .list(
                        session,
                        row -> new RecoveryCase(
                                row.getString("id"),
                                row.getString("code"),
                                row.getString("new_key"),
                                row.getString("words"),
                                row.getLong("asked_at"),
                                RecoveryCase.Stage.valueOf(row.getString("decision")),
                                row.getLong("outbox_id")));
    }

    long countOpen() {
        return Sql.of("SELECT COUNT(*) FROM owner_recovery WHERE decision = 'ASKED'")
                .number(session);
    }

    List<RecoveryCase> openOfItem(String ownableItemId) {
        return where(Sql.of("item = ? AND decision = 'ASKED'", ownableItemId));
    }

    void store(String id, OwnableItem item, String key, String strip) {
        Sql.of(
                        "REPLACE INTO owner_recovery (id, item, code, new_key, words, asked_at, decision)"
                                + " VALUES (?, ?, ?, ?, ?, ?, 'ASKED')",
                        id,
                        item.id(),
                        item.issued().code().value(),
                        key,
                        strip,
                        item.now())
                .execute(session);
    }

    void deleteOpen(String ownableItemId, String key) {
        Sql.of(
                        "DELETE FROM owner_recovery WHERE item = ? AND new_key = ? AND decision = 'ASKED'",
                        ownableItemId,
                        Sql.ascii(key))
                .execute(session);
    }
}
