package com.jitrace.chain.vectors;

import static com.jitrace.chain.vectors.VectorFile.base64;
import static com.jitrace.chain.vectors.VectorFile.hex;
import static com.jitrace.chain.vectors.VectorFile.list;
import static com.jitrace.chain.vectors.VectorFile.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.OwnerClaimStatement;
import com.jitrace.chain.entry.OwnerTransferStatement;
import com.jitrace.chain.gateway.BatchReceipt;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.SaltedOpening;
import com.jitrace.chain.signing.PublicKey;
import com.jitrace.chain.signing.SecretKey;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.junit.jupiter.api.Test;

/** Openings of commitments, owners' signatures, receipts and invalid signatures, compared with docs/spec/vectors. */
class OwnerVectorsTest {
    private static final String OWNER_SECRET = "000102030405060708090a0b0c0d0e0f";
    private static final String TAKER_SECRET = "f0e0d0c0b0a090807060504030201000";
    private static final int OWNER_SEQUENCE = 3;

    @Test
    void openings() throws Exception {
        List<CanonicalJson> values = List.of(
                CanonicalJson.EMPTY.with("gtin", FixedChain.GTIN),
                CanonicalJson.EMPTY.with("city", "Saint-\u00c9tienne").with("day", "2026-11-24"),
                CanonicalJson.EMPTY.with("name", "\u9152\u5e97"));
        List<CanonicalJson> openings = values.stream()
                .map(value -> {
                    byte[] salt = Arrays.copyOf(Hash.over(value.canonical()).bytes(), SaltedOpening.SALT_BYTES);
                    return CanonicalJson.EMPTY
                            .with("salt", hex(salt))
                            .with("value", value)
                            .with(
                                    "commitment",
                                    new SaltedOpening(salt, value.canonical())
                                            .commitment()
                                            .hex());
                })
                .toList();
        VectorFile.holds("openings", CanonicalJson.EMPTY.with("openings", list(openings)));
    }

    /** An owner has one key per item: HKDF-SHA-256 of the owner's secret, without salt, with info "jitrace/v1/owner/" and the item. */
    private static SecretKey owner(String secret, ItemReference item) {
        HKDFBytesGenerator hkdf = new HKDFBytesGenerator(new SHA256Digest());
        hkdf.init(new HKDFParameters(
                HexFormat.of().parseHex(secret), new byte[0], FixedChain.ascii("jitrace/v1/owner/" + item)));
        byte[] seed = new byte[SecretKey.SEED_BYTES];
        hkdf.generateBytes(seed, 0, seed.length);
        return SecretKey.ofSeed(seed);
    }

    @Test
    void ownersSignatures() throws Exception {
        String chainId = new FixedChain().genesis.chainId();
        ItemReference item = ItemReference.parse(FixedChain.REF + "/3");
        SecretKey owner = owner(OWNER_SECRET, item);
        SecretKey taker = owner(TAKER_SECRET, item);
        SecretKey invite = FixedChain.key("invite");
        String k = owner.publicKey().base64();
        String taken = taker.publicKey().base64();
        byte[] claim = OwnerClaimStatement.signed(chainId, item, k, OWNER_SEQUENCE);
        byte[] offer = OwnerTransferStatement.Offer.signed(
                chainId, invite.publicKey().base64(), item, FixedChain.TIME + 86_400_000, OWNER_SEQUENCE + 1);
        byte[] accept = OwnerTransferStatement.Accept.signed(
                item, taken, Hash.over(DomainSeparationTag.OFFER.before(offer)).hex());
        VectorFile.holds(
                "owners",
                CanonicalJson.EMPTY
                        .with("item", item.toString())
                        .with("ownerSecret", OWNER_SECRET)
                        .with("takerSecret", TAKER_SECRET)
                        .with("k", k)
                        .with("taker", taken)
                        .with("invite", invite.publicKey().base64())
                        .with("claim", signed("claim", DomainSeparationTag.CLAIM, claim, owner))
                        .with("offer", signed("offer", DomainSeparationTag.OFFER, offer, owner))
                        .with(
                                "accept",
                                signed("accept", DomainSeparationTag.ACCEPT, accept, taker)
                                        .with(
                                                "inviteSig",
                                                base64(invite.sign(DomainSeparationTag.ACCEPT.before(accept))))));
    }

    private static CanonicalJson signed(String tag, DomainSeparationTag over, byte[] canonical, SecretKey secret) {
        return CanonicalJson.EMPTY
                .with("tag", "jitrace/v1/" + tag + "\n")
                .with("canonical", text(canonical))
                .with("sig", base64(secret.sign(over.before(canonical))));
    }

    @Test
    void receipts() throws Exception {
        FixedChain chain = new FixedChain();
        SecretKey secret = FixedChain.key("receipts");
        String node = new com.jitrace.chain.checkpoint.VerificationKey(
                        FixedChain.validator(1) + "/receipts", secret.publicKey())
                .text();
        String batchId = chain.batches.get(0).batchId();
        BatchReceipt receipt =
                new BatchReceipt(batchId, node, FixedChain.TIME + 300_000, FixedChain.TIME, secret::sign);
        VectorFile.holds("receipt", CanonicalJson.EMPTY.with("receipt", CanonicalJson.parse(receipt.canonical())));
    }

    /** A verifier that accepts one of these signatures disagrees with the validators. */
    @Test
    void signaturesThatAreNone() throws Exception {
        byte[] message = FixedChain.ascii("jitrace/v1/val\n{}");
        SecretKey secret = FixedChain.key("brand");
        byte[] good = secret.sign(message);
        byte[] raw = secret.publicKey().raw();
        byte[] high = good.clone();
        // S + L stands for the same point
        byte[] order = HexFormat.of().parseHex("edd3f55c1a631258d69cf7a2def9de14" + "00".repeat(15) + "10");
        int carry = 0;
        for (int i = 0; i < 32; i++) {
            int sum = (high[32 + i] & 0xff) + (order[i] & 0xff) + carry;
            high[32 + i] = (byte) sum;
            carry = sum >> 8;
        }
        byte[] smallKey = new byte[32];
        smallKey[0] = 1;
        byte[] zeroSignature = new byte[64];
        zeroSignature[0] = 1;
        byte[] turned = good.clone();
        turned[0] ^= 1;
        assertThat(secret.publicKey().verifies(message, good)).isTrue();
        List<CanonicalJson> refused = List.of(
                refused("S is not below the order", raw, high, message),
                refused("key of small order", smallKey, zeroSignature, message),
                refused(
                        "key that is not canonical",
                        HexFormat.of().parseHex("ee" + "ff".repeat(30) + "7f"),
                        zeroSignature,
                        message),
                refused("another R", raw, turned, message),
                refused("another message", raw, secret.sign(FixedChain.ascii("other")), message));
        VectorFile.holds(
                "signatures",
                CanonicalJson.EMPTY
                        .with(
                                "good",
                                CanonicalJson.EMPTY
                                        .with("public", hex(raw))
                                        .with("sig", hex(good))
                                        .with("message", hex(message)))
                        .with("refused", list(refused)));
    }

    private static CanonicalJson refused(String why, byte[] raw, byte[] sig, byte[] message) {
        assertThat(PublicKey.of(raw).map(k -> k.verifies(message, sig)).orElse(false))
                .as(why)
                .isFalse();
        return CanonicalJson.EMPTY
                .with("why", why)
                .with("public", hex(raw))
                .with("sig", hex(sig))
                .with("message", hex(message));
    }
}
