package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.tenancy.RestoredLinkOwner;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import org.hibernate.Session;

/** Who may register an item, where its hidden code alone does not decide. Use it within {@link OwnerActSubmitter#alone}. */
@Dependent
public class OwnerClaimRightRepository implements RestoredLinkOwner {
    private final Session session;

    @Inject
    OwnerClaimRightRepository(Session session) {
        this.session = session;
    }

    /** Whether a receipt code was issued and is still open. */
    boolean needsReceipt(OwnableItem item) {
        return has(item, openReceipt(item));
    }

    boolean isCodeKnown(OwnableItem item) {
        return has(item, Sql.of("code_known"));
    }

    /** From now on, the hidden code alone does not register the item. */
    public void noteCodeKnown(OwnableItem item) {
        set(item, Sql.of("code_known = TRUE"));
    }

    /** Lets this key register the item once, on the brand's decision. */
    public void grant(OwnableItem item, String key) {
        set(item, Sql.of("granted_key = ?, granted_sequence = ?", key, item.sequence()));
    }

    public boolean isGranted(OwnableItem item, String key) {
        return has(item, Sql.of("granted_key = ? AND granted_sequence = ?", Sql.ascii(key), item.sequence()));
    }

    void keepReceipt(OwnableItem item, String code, long until) {
        set(
                item,
                Sql.of(
                        "receipt_hash = ?, receipt_sale = ?, receipt_sequence = ?, receipt_until = ?",
                        hash(code),
                        sale(item),
                        item.sequence(),
                        until));
    }

    boolean isReceipt(OwnableItem item, String code) {
        return has(item, Sql.of("receipt_hash = ? AND ?", hash(code), openReceipt(item)));
    }

    @Override
    public void endAfterRestore(long now) {
        Sql.of("UPDATE owner_claim_right SET receipt_until = 0").execute(session);
    }

    /** A receipt code ends with its time, its use, and the return or correction of its sale. */
    private static Sql openReceipt(OwnableItem item) {
        return Sql.of(
                "receipt_sale = ? AND receipt_sequence = ? AND receipt_until >= ?",
                sale(item),
                item.sequence(),
                item.now());
    }

    private static String sale(OwnableItem item) {
        return item.recordedSale().map(ItemJourneyStep::entry).orElse("");
    }

    private boolean has(OwnableItem item, Sql condition) {
        return Sql.of("SELECT COUNT(*) FROM owner_claim_right WHERE item = ? AND ?", item.id(), condition)
                        .number(session)
                > 0;
    }

    private void set(OwnableItem item, Sql assignments) {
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
}
