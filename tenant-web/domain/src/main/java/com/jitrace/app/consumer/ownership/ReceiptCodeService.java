package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.grantor.Grantor;
import com.jitrace.app.organisation.grantor.Grantors;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Set;

/** Keeps a receipt code for as long as the account that made it may make one. Call it outside transactions. */
@ApplicationScoped
class ReceiptCodeService {
    private static final Set<Role> MAKERS = Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.CLERK);

    private final OwnerRelay relay;
    private final Grantors grantors;

    @Inject
    ReceiptCodeService(OwnerRelay relay, Grantors grantors) {
        this.relay = relay;
        this.grantors = grantors;
    }

    /** Replaces the item's earlier receipt code. */
    void keep(OwnableItem item, String code, Instant expires, SignedIn seller) {
        Grantor maker = grantors.ofLink(seller);
        relay.alone(item, session -> {
            new ClaimRights(session, item).keepReceipt(code, expires.toEpochMilli(), maker);
            return true;
        });
    }

    /** Ends the item's receipt code if its account has lost the right, so that the hidden code works again. */
    void endIfOrphaned(OwnableItem item) {
        relay.read(item, session -> new ClaimRights(session, item).receiptMaker())
                .filter(maker -> !grantors.holdsLink(maker, MAKERS))
                .ifPresent(maker -> relay.alone(item, session -> {
                    new ClaimRights(session, item).endReceiptOf(maker);
                    return true;
                }));
    }
}
