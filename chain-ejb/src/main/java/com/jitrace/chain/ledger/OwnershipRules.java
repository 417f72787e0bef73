package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.DisputeStatement;
import com.jitrace.chain.entry.OwnerClaimStatement;
import com.jitrace.chain.entry.OwnerKeyRecoveryNoticeStatement;
import com.jitrace.chain.entry.OwnerRecoveryStatement;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.entry.OwnerTransferStatement;
import com.jitrace.chain.entry.OwnershipStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.signing.PublicKey;
import java.util.List;
import java.util.Optional;

/**
 * Rules of ownership. An owned item changes its owner only with the owner's signature, which neither brand nor operators can make. There are three
 * exceptions: the first claim, for which a brand could create a key itself, a recovery that the owner does not veto within 14 days, and
 * the voiding of a registration that no sale backs.
 */
final class OwnershipRules {
    private static final String CLAIM_BEFORE_SALE = "claim-before-sale";
    private static final String STOLEN = "stolen";

    private OwnershipRules() {}

    static void pass(EntryContext at, OwnershipStatement ownership) {
        List<BatchItems> one = AssemblyRules.single(ownership.item());
        LedgerItemStore.known(at, one);
        switch (ownership) {
            case OwnerClaimStatement claim -> {
                AuthorisationRules.allow(
                        at, claim.auth(), AuthorisableAct.CLAIM, LedgerItemStore.products(at, one), Optional.empty());
                LedgerItemStore.change(at, one, item -> claimed(at, claim, item));
            }
            case OwnerTransferStatement transfer ->
                LedgerItemStore.change(at, one, item -> transferred(at, transfer, item));
            case OwnerSignedStatement word -> LedgerItemStore.change(at, one, item -> said(at, word, item));
            case DisputeStatement step -> LedgerItemStore.change(at, one, item -> DisputeRules.decided(at, step, item));
            case OwnerKeyRecoveryNoticeStatement notice -> OwnerRecoveryRules.announce(at, notice);
            case OwnerRecoveryStatement recovery -> OwnerRecoveryRules.recover(at, recovery);
        }
    }

    /** Takes a packed item out of its unit: a person who claims it has it in hand. */
    private static LedgerItem claimed(EntryContext at, OwnerClaimStatement claim, LedgerItem item) {
        boolean sold = item.status().equals(LedgerItem.SOLD);
        unless(
                (sold || item.status().equals(LedgerItem.RELEASED))
                        && item.owner().isEmpty(),
                RefusalReason.STATE,
                () -> "the item is " + item.status());
        byte[] signed = DomainSeparationTag.CLAIM.before(
                OwnerClaimStatement.signed(at.chain(), claim.item(), claim.k(), item.ownerSequence()));
        signedBy(claim.k(), signed, claim.signature(), "the claim");
        LedgerItem owned = CustodyRules.of(at, item).takenOut(item).ownedBy(claim.k());
        return sold ? owned : owned.flagged(CLAIM_BEFORE_SALE, true);
    }

    private static LedgerItem said(EntryContext at, OwnerSignedStatement word, LedgerItem item) {
        String owner = owned(item);
        boolean stolen = item.fields().texts("f").contains(STOLEN);
        switch (word.kind()) {
            case STOLEN -> unless(!stolen, RefusalReason.STATE, () -> "the item is declared stolen already");
            case FOUND -> unless(stolen, RefusalReason.STATE, () -> "the item is not declared stolen");
            case VETO -> OwnerRecoveryRules.announced(at, word.item(), item);
            case RENOUNCE -> unless(!stolen, RefusalReason.STATE, () -> "the item is declared stolen");
            case WITHDRAW -> {}
        }
        byte[] signed = DomainSeparationTag.OWNER.before(
                OwnerSignedStatement.signed(at.chain(), word.kind(), word.item(), item.ownerSequence()));
        signedBy(owner, signed, word.signature(), word.type());
        LedgerItem spoken = item.spoken();
        return switch (word.kind()) {
            case STOLEN -> spoken.flagged(STOLEN, true);
            case FOUND -> spoken.flagged(STOLEN, false);
            case VETO, WITHDRAW -> spoken;
            case RENOUNCE -> unregistered(spoken);
        };
    }

    /** The item without its owner, and without the flags that belong to a registration. */
    static LedgerItem unregistered(LedgerItem item) {
        return item.withoutOwner()
                .flagged(CLAIM_BEFORE_SALE, false)
                .flagged(STOLEN, false)
                .flagged(DisputeRules.DISPUTED, false);
    }

    /** The owner's key; refuses if the item has no owner. */
    static String owned(LedgerItem item) {
        unless(item.status().equals(LedgerItem.OWNED), RefusalReason.STATE, () -> "the item is " + item.status());
        return item.owner().orElseThrow();
    }

    private static LedgerItem transferred(EntryContext at, OwnerTransferStatement transfer, LedgerItem item) {
        OwnerTransferStatement.Offer offer = transfer.offer();
        String owner = owned(item);
        unless(at.time() <= offer.notAfter(), RefusalReason.STATE, () -> "the offer has run out");
        byte[] offered = DomainSeparationTag.OFFER.before(OwnerTransferStatement.Offer.signed(
                at.chain(), offer.invite(), transfer.item(), offer.notAfter(), item.ownerSequence()));
        signedBy(owner, offered, offer.signature(), "the offer");
        byte[] accepted = DomainSeparationTag.ACCEPT.before(OwnerTransferStatement.Accept.signed(
                transfer.item(), transfer.k(), Hash.over(offered).hex()));
        signedBy(offer.invite(), accepted, transfer.accept().inviteSignature(), "the acceptance by invitation");
        signedBy(transfer.k(), accepted, transfer.accept().takerSignature(), "the acceptance by the taker");
        return item.ownedBy(transfer.k());
    }

    static void signedBy(String key, byte[] message, byte[] signature, String what) {
        unless(
                PublicKey.ofBase64(key)
                        .filter(k -> k.verifies(message, signature))
                        .isPresent(),
                RefusalReason.OWNER_SIGNATURE,
                () -> what + " is not signed by its key for this item as it is now");
    }
}
