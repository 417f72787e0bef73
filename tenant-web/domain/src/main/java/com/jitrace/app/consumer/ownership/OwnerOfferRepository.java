package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code owner_offer} in the open database. */
@Dependent
class OwnerOfferRepository {

    private final Session session;

    @Inject
    OwnerOfferRepository(Session session) {
        this.session = session;
    }

    Optional<HandingOn.OpenOffer> findOpen(OwnableItem item) {
        return Sql.of(
                        "SELECT invite, not_after, offer_sig, taker_key, by_invite, by_taker FROM owner_offer"
                                + " WHERE item = ? AND owner_sequence = ? AND not_after >= ?",
                        item.id(),
                        item.sequence(),
                        item.now())
                .list(
                        session,
                        row -> new HandingOn.OpenOffer(
                                row.getString("invite"),
                                row.getLong("not_after"),
                                row.getString("offer_sig"),
                                new HandingOn.Acceptance(
                                        row.getString("taker_key"),
                                        row.getString("by_invite"),
                                        row.getString("by_taker"))))
                .stream()
                .findFirst();
    }

    void insert(String ownableItemId, long sequence, String subject, long notAfter, String presentSig) {
        Sql.of(
                        "INSERT INTO owner_offer (item, owner_sequence, invite, not_after, offer_sig) VALUES (?, ?, ?, ?, ?)",
                        ownableItemId,
                        sequence,
                        subject,
                        notAfter,
                        presentSig)
                .execute(session);
    }

    void delete(String ownableItemId) {
        Sql.of("DELETE FROM owner_offer WHERE item = ?", ownableItemId).execute(session);
    }

    void setTaker(HandingOn.Acceptance taker, String ownableItemId) {
        Sql.of(
                        "UPDATE owner_offer SET taker_key = ?, by_invite = ?, by_taker = ? WHERE item = ?",
                        taker.key(),
                        taker.byInvite(),
                        taker.byTaker(),
                        ownableItemId)
                .execute(session);
    }
}
