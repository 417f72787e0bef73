package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.tenancy.RestoredLinkOwner;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Owners' proof links. A link that has ended has no words. */
@Dependent
class OwnerProofLinkRepository implements RestoredLinkOwner {
    record LinkRow(ItemReference item, String since, SignedOwnerRequest request, String digits, long answeredAt) {}

    private final Session session;

    @Inject
    OwnerProofLinkRepository(Session session) {
        this.session = session;
    }

    void endAll(OwnableItem item) {
        Sql.of("UPDATE owner_link SET words = '' WHERE item = ?", item.id()).execute(session);
    }

    Optional<LinkRow> find(String number) {
        return Sql.of(
                        "SELECT item, since_entry, words, not_after, sig, digits, answered_at FROM owner_link"
                                + " WHERE id = ? AND words <> ''",
                        number)
                .list(
                        session,
                        row -> new LinkRow(
                                ItemReference.parse(row.getString("item")),
                                row.getString("since_entry"),
                                new SignedOwnerRequest(
                                        row.getString("words"), row.getLong("not_after"), row.getString("sig")),
                                row.getString("digits"),
                                row.getLong("answered_at")))
                .stream()
                .findFirst();
    }

    void deleteExpired(String item, long now) {
        Sql.of("DELETE FROM owner_link WHERE item = ? AND not_after < ?", item, now)
                .execute(session);
    }

    long countOfOwner(String item, String sinceEntry) {
        return Sql.of("SELECT COUNT(*) FROM owner_link WHERE item = ? AND since_entry = ?", item, sinceEntry)
                .number(session);
    }

    void insert(String number, String item, String sinceEntry, SignedOwnerRequest request) {
        Sql.of(
                        "INSERT INTO owner_link (id, item, since_entry, words, not_after, sig) VALUES (?, ?, ?, ?, ?, ?)"
                                + " ON DUPLICATE KEY UPDATE id = id",
                        number,
                        item,
                        sinceEntry,
                        request.subject(),
                        request.notAfter(),
                        request.sig())
                .execute(session);
    }

    void end(String item, String number) {
        Sql.of("UPDATE owner_link SET words = '' WHERE item = ? AND id = ?", item, Sql.ascii(number))
                .execute(session);
    }

    /** All links of the item show the answer. */
    void storeAnswer(String item, String digits, long now) {
        Sql.of("UPDATE owner_link SET digits = ?, answered_at = ? WHERE item = ?", digits, now, item)
                .execute(session);
    }

    @Override
    public void endAfterRestore(long now) {
        Sql.of("DELETE FROM owner_link").execute(session);
    }
}
