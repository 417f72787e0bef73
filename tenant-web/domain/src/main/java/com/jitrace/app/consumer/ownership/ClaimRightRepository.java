package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.hibernate.Session;

/** Who may register an item, where its hidden code alone does not decide. Use it within {@link OwnerRelay#alone}. */
public final class ClaimRightRepository {

    private final OwnableItem item;
    private final Session session;

    public ClaimRightRepository(Session session, OwnableItem item) {
        this.session = session;

        this.item = item;
    }

    /** Why the right hidden code is not enough. */
    public Optional<OwnerRefusal> againstHiddenCode() {
        if (has(openReceipt())) {
            return Optional.of(OwnerRefusal.RECEIPT_NEEDED);
        }
        return item.verdict().isHiddenCodeKnown() || has(Sql.of("code_known"))
                ? Optional.of(OwnerRefusal.CODE_KNOWN)
                : Optional.empty();
    }

    /** From now on, the hidden code alone does not register the item. */
    public void noteCodeKnown() {
        set(Sql.of("code_known = TRUE"));
    }

    /** Lets this key register the item once, on the brand's decision. */
    public void grant(String key) {
        set(Sql.of("granted_key = ?, granted_sequence = ?", key, item.sequence()));
    }

    public boolean isGranted(String key) {
        return has(Sql.of("granted_key = ? AND granted_sequence = ?", Sql.ascii(key), item.sequence()));
    }

    void keepReceipt(String code, long until) {
        set(Sql.of(
                "receipt_hash = ?, receipt_sale = ?, receipt_sequence = ?, receipt_until = ?",
                hash(code),
                sale(),
                item.sequence(),
                until));
    }

    boolean isReceipt(String code) {
        return has(Sql.of("receipt_hash = ? AND ?", hash(code), openReceipt()));
    }

    /** A receipt code ends with its time, its use, and the return or correction of its sale. */
    private Sql openReceipt() {
        return Sql.of(
                "receipt_sale = ? AND receipt_sequence = ? AND receipt_until >= ?",
                sale(),
                item.sequence(),
                item.now());
    }

    private String sale() {
        return item.recordedSale().map(ItemEvent::entry).orElse("");
    }

    private boolean has(Sql condition) {
        return Sql.of("SELECT COUNT(*) FROM owner_claim_right WHERE item = ? AND ?", item.id(), condition)
                        .number(session)
                > 0;
    }

    private void set(Sql assignments) {
        Sql.of(
                        "INSERT INTO owner_claim_right SET item = ?, ? ON DUPLICATE KEY UPDATE ?",
                        item.id(),
                        assignments,
                        assignments)
                .execute(session);
    }

    private static String hash(String code) {
        return Hash.over(code.getBytes(StandardCharsets.UTF_8)).hex();
    }

    /** Holds what each {@link ClaimRightRepository} needs, so that its callers do not. */
    @Dependent
    public static class Factory {
        private final Session session;

        @Inject
        Factory(Session session) {
            this.session = session;
        }

        public ClaimRightRepository create(OwnableItem item) {
            return new ClaimRightRepository(session, item);
        }
    }
}
