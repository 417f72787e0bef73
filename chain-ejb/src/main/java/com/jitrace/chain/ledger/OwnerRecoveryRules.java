package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.OwnerKeyRecoveryNoticeStatement;
import com.jitrace.chain.entry.OwnerRecoveryStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.merkle.DomainSeparationTag;

/**
 * A brand replaces a lost owner key, in public and with a delay of 14 days. Anything that the old key signs meanwhile raises the owner sequence q
 * and makes the announcement void.
 */
final class OwnerRecoveryRules {
    private OwnerRecoveryRules() {}

    static void announce(EntryContext at, OwnerKeyRecoveryNoticeStatement notice) {
        onlyBrand(at, notice.item());
        LedgerItemStore.change(at, AssemblyRules.single(notice.item()), item -> {
            OwnershipRules.owned(item);
            at.state()
                    .put(
                            key(notice.item()),
                            CanonicalJson.EMPTY
                                    .with("from", at.time() + ChainLimits.RECOVERY_DELAY_MILLIS)
                                    .with("k", notice.k())
                                    .with("q", item.ownerSequence()));
            return item;
        });
    }

    static void recover(EntryContext at, OwnerRecoveryStatement recovery) {
        at.known(key(recovery.item()));
        onlyBrand(at, recovery.item());
        LedgerItemStore.change(at, AssemblyRules.single(recovery.item()), item -> {
            OwnershipRules.owned(item);
            CanonicalJson notice = announced(at, recovery.item(), item);
            unless(
                    notice.text("k").equals(recovery.k()),
                    RefusalReason.STATE,
                    () -> "another key was announced for item " + recovery.item());
            unless(
                    at.time() >= notice.whole("from"),
                    RefusalReason.STATE,
                    () -> "the old owner may veto until 14 days after the notice");
            byte[] signed = DomainSeparationTag.OWNER.before(
                    OwnerRecoveryStatement.signed(at.chain(), recovery.item(), recovery.k(), item.ownerSequence()));
            OwnershipRules.signedBy(recovery.k(), signed, recovery.signature(), "the recovery");
            return item.ownedBy(recovery.k());
        });
    }

    /** The announcement that is still valid for this item; refuses if there is none. */
    static CanonicalJson announced(EntryContext at, ItemReference name, LedgerItem item) {
        return at.state()
                .value(key(name))
                .filter(n -> n.whole("q") == item.ownerSequence())
                .orElseThrow(() -> RuleViolationException.rule(
                        RefusalReason.STATE, "no recovery of item " + name + " is announced"));
    }

    private static void onlyBrand(EntryContext at, ItemReference item) {
        at.onlyBrand(at.known("batch." + item.batch()).text("brand"), "batch " + item.batch());
    }

    private static String key(ItemReference item) {
        return "recovery." + item;
    }
}
