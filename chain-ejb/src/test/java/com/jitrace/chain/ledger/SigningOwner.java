package com.jitrace.chain.ledger;

import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.OwnerClaimStatement;
import com.jitrace.chain.entry.OwnerRecoveryStatement;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.entry.OwnerTransferStatement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.signing.SecretKey;
import java.util.Base64;
import java.util.Optional;

/** A person who signs for one item of a {@link World}, always with its present owner sequence. */
record SigningOwner(World world, ItemReference item, SecretKey secret) {
    String key() {
        return secret.publicKey().base64();
    }

    OwnerClaimStatement claim() {
        return new OwnerClaimStatement(
                item,
                Optional.empty(),
                key(),
                sign(DomainSeparationTag.CLAIM.before(OwnerClaimStatement.signed(chain(), item, key(), sequence()))));
    }

    OwnerSignedStatement say(OwnerSignedStatement.Kind kind) {
        return new OwnerSignedStatement(
                kind,
                item,
                sign(DomainSeparationTag.OWNER.before(OwnerSignedStatement.signed(chain(), kind, item, sequence()))));
    }

    OwnerRecoveryStatement recover() {
        return new OwnerRecoveryStatement(
                item,
                key(),
                sign(DomainSeparationTag.OWNER.before(
                        OwnerRecoveryStatement.signed(chain(), item, key(), sequence()))));
    }

    OwnerTransferStatement handTo(SigningOwner taker) {
        long notAfter = world.time + 60_000;
        byte[] offer = DomainSeparationTag.OFFER.before(
                OwnerTransferStatement.Offer.signed(chain(), taker.key(), item, notAfter, sequence()));
        String accepted = taker.sign(DomainSeparationTag.ACCEPT.before(OwnerTransferStatement.Accept.signed(
                item, taker.key(), Hash.over(offer).hex())));
        return new OwnerTransferStatement(
                item,
                taker.key(),
                new OwnerTransferStatement.Offer(taker.key(), notAfter, sign(offer)),
                new OwnerTransferStatement.Accept(accepted, accepted));
    }

    private long sequence() {
        return world.item(item.index()).optionalWhole("q").orElse(0L);
    }

    private String chain() {
        return world.genesis.chainId();
    }

    private String sign(byte[] message) {
        return Base64.getEncoder().encodeToString(secret.sign(message));
    }
}
