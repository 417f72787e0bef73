package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.tenancy.RestoredLinkOwner;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Owners' offers to hand an item on; an item has one at most. */
@Dependent
class HandoverOfferRepository implements RestoredLinkOwner {

    private final Session session;

    @Inject
    HandoverOfferRepository(Session session) {
        this.session = session;
    }

    Optional<OwnerHandoverService.OpenOffer> findOpen(OwnableItem item) {
        return Sql.of(
                        "SELECT invite, not_after, offer_sig, taker_key, by_invite, by_taker FROM owner_offer"
                                + " WHERE item = ? AND owner_sequence = ? AND not_after >= ?",
                        item.id(),
                        item.sequence(),
                        item.now())
                .list(
                        session,
                        row -> new OwnerHandoverService.OpenOffer(
                                row.getString("invite"),
                                row.getLong("not_after"),
                                row.getString("offer_sig"),
                                new OwnerHandoverService.Acceptance(
                                        row.getString("taker_key"),
                                        row.getString("by_invite"),
                                        row.getString("by_taker"))))
                .stream()
                .findFirst();
    }

    void insert(String item, long sequence, String invite, long notAfter, String offerSig) {
        Sql.of(
                        "INSERT INTO owner_offer (item, owner_sequence, invite, not_after, offer_sig) VALUES (?, ?, ?, ?, ?)",
                        item,
                        sequence,
                        invite,
                        notAfter,
                        offerSig)
                .execute(session);
    }

    void delete(String item) {
        Sql.of("DELETE FROM owner_offer WHERE item = ?", item).execute(session);
    }

    void setTaker(OwnerHandoverService.Acceptance taker, String item) {
        Sql.of(
                        "UPDATE owner_offer SET taker_key = ?, by_invite = ?, by_taker = ? WHERE item = ?",
                        taker.key(),
                        taker.byInvite(),
                        taker.byTaker(),
                        item)
                .execute(session);
    }

    @Override
    public void endAfterRestore(long now) {
        Sql.of("DELETE FROM owner_offer").execute(session);
    }
}
