package com.jitrace.app.supply.purchasing;

import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.AccessGrantorColumnQueries;
import com.jitrace.app.organisation.tenancy.RestoredLinkOwner;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The links of orders, in the manufacturer's open database. */
@Dependent
public class SupplierUploadLinkRepository implements RestoredLinkOwner {
    record StoredLink(
            String partyId, String productId, String number, String accountId, int generation, String keyLine) {
        PartOrder.Key key() {
            return new PartOrder.Key(partyId, productId, number);
        }

        AccessGrantor grantor() {
            return new AccessGrantor(accountId, generation, keyLine);
        }
    }

    private final Session session;

    @Inject
    SupplierUploadLinkRepository(Session session) {
        this.session = session;
    }

    void replace(PartOrder.Key order, String tokenHash, long validUntil, AccessGrantor grantor) {
        Sql.of(
                        "REPLACE INTO part_order_link (party_id, product_id, number, token_hash, valid_until, "
                                + AccessGrantorColumnQueries.COLUMNS + ") VALUES (?, ?)",
                        List.of(order.party(), order.product(), order.number(), tokenHash, validUntil),
                        AccessGrantorColumnQueries.values(grantor))
                .execute(session);
    }

    Optional<StoredLink> find(String tokenHash, long now, int uploadsMax) {
        return Sql.of(
                        "SELECT party_id, product_id, number, " + AccessGrantorColumnQueries.COLUMNS
                                + " FROM part_order_link WHERE token_hash = ? AND valid_until > ? AND uploads < ?",
                        tokenHash,
                        now,
                        uploadsMax)
                .first(session, StoredLink.class);
    }

    /** False if the link has had all its uploads. */
    boolean countUpload(String tokenHash, int uploadsMax) {
        return Sql.of(
                                "UPDATE part_order_link SET uploads = uploads + 1 WHERE token_hash = ? AND uploads < ?",
                                tokenHash,
                                uploadsMax)
                        .update(session)
                > 0;
    }

    @Override
    public void endAfterRestore(long now) {
        Sql.of("DELETE FROM part_order_link").execute(session);
    }
}
