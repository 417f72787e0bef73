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

    private List<RecoveryCase> where(Sql condition) {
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

    List<RecoveryCase> oldestUndecided(int rowsMax) {
        return where(Sql.of("decision = 'ASKED' ORDER BY asked_at LIMIT ?", rowsMax));
    }

    List<RecoveryCase> newestDecided(int rowsMax) {
        return where(Sql.of("decision <> 'ASKED' ORDER BY asked_at DESC LIMIT ?", rowsMax));
    }

    Optional<RecoveryCase> findUndecided(String id) {
        return where(undecided(id)).stream().findFirst();
    }

    void decide(String id, RecoveryCase.Stage decision, long outboxId) {
        Sql.of(
                        "UPDATE owner_recovery SET decision = ?, outbox_id = ?, words = '' WHERE ?",
                        decision.name(),
                        outboxId,
                        undecided(id))
                .execute(session);
    }

    List<String> noteFirstOperator(String id, String account) {
        Sql.of("UPDATE owner_recovery SET first_operator = ? WHERE first_operator = '' AND ?", account, undecided(id))
                .execute(session);
        return Sql.of("SELECT first_operator FROM owner_recovery WHERE ?", undecided(id))
                .texts(session);
    }

    private static Sql undecided(String id) {
        return Sql.of("id = ? AND decision = 'ASKED'", Sql.ascii(id));
    }
}
