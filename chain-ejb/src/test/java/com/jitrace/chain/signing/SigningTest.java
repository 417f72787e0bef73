package com.jitrace.chain.signing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.KeyVetoStatement;
import com.jitrace.chain.entry.NewKeyStatement;
import com.jitrace.chain.entry.NewPartyStatement;
import com.jitrace.chain.entry.RefusalReason;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SigningTest {
    private static final String ID = "0123456789abcdef0123456789abcdef";
    private static final String CHAIN = ID + ID;
    private static final SecretKey KEY = key(7);
    private static final BatchSigner SIGNER = new BatchSigner(CHAIN, ID, ID, KEY);

    private static SecretKey key(int i) {
        byte[] seed = new byte[32];
        Arrays.fill(seed, (byte) i);
        return SecretKey.ofSeed(seed);
    }

    private static RefusalReason refusal(SignedBatch batch, String chain) {
        return ((ParsedBatch.Closed) ParsedBatch.open(batch, chain)).refusal().reason();
    }

    /** Keys of small order, in non-canonical form, or not on the curve. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0000000000000000000000000000000000000000000000000000000000000000",
                "0100000000000000000000000000000000000000000000000000000000000000",
                "ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
                "26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05",
                "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a",
                "edffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
                "eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff",
                "0200000000000000000000000000000000000000000000000000000000000000"
            })
    void keysOfSmallOrderOrWithOtherSpellingsAreNoKeys(String hex) {
        assertThat(PublicKey.of(HexFormat.of().parseHex(hex))).isEmpty();
    }

    @Test
    void aSignatureVerifiesOnlyAsItIs() {
        byte[] message = {1, 2, 3};
        byte[] signature = KEY.sign(message);
        assertThat(KEY.publicKey().verifies(message, signature)).isTrue();
        for (int i = 0; i < signature.length; i++) {
            byte[] bent = signature.clone();
            bent[i] ^= 1;
            assertThat(KEY.publicKey().verifies(message, bent)).isFalse();
        }
        assertThat(KEY.publicKey().verifies(new byte[] {1, 2}, signature)).isFalse();
        assertThat(key(8).publicKey().verifies(message, signature)).isFalse();
    }

    @Test
    void aSignatureWithAnotherSpellingOfSIsRefused() {
        byte[] message = {1, 2, 3};
        byte[] signature = KEY.sign(message);
        byte[] malleated = signature.clone();
        BigInteger s = Curve.number(Arrays.copyOfRange(signature, 32, 64));
        System.arraycopy(Curve.little(s.add(Curve.ORDER)), 0, malleated, 32, 32);
        assertThat(KEY.publicKey().verifies(message, malleated)).isFalse();
    }

    /** The holder of a key can create this signature: r = 0, so R is the neutral point and S = k·a. Lenient verifiers accept it. */
    @Test
    void aSignatureWithRTheNeutralPointIsRefused() throws NoSuchAlgorithmException {
        byte[] seed = new byte[32];
        Arrays.fill(seed, (byte) 7);
        byte[] a = Arrays.copyOf(MessageDigest.getInstance("SHA-512").digest(seed), 32);
        a[0] &= (byte) 248;
        a[31] = (byte) (a[31] & 127 | 64);
        byte[] forged = new byte[64];
        forged[0] = 1;
        byte[] message = {1, 2, 3};
        MessageDigest challenge = MessageDigest.getInstance("SHA-512");
        challenge.update(forged, 0, 32);
        challenge.update(KEY.publicKey().raw());
        BigInteger s = Curve.number(challenge.digest(message)).multiply(Curve.number(a));
        System.arraycopy(Curve.little(s.mod(Curve.ORDER)), 0, forged, 32, 32);
        assertThat(KEY.publicKey().verifies(message, forged)).isFalse();
    }

    @Test
    void aSignedBatchOpensAndVerifies() {
        SignedBatch batch = SIGNER.sign(ID, 5, List.of(new KeyVetoStatement(ID), new KeyVetoStatement(ID)));
        ParsedBatch opened = ((ParsedBatch.Opened) ParsedBatch.open(batch, CHAIN)).batch();
        assertThat(opened.signedBy(KEY.publicKey())).isTrue();
        assertThat(opened.signedBy(key(8).publicKey())).isFalse();
        assertThat(opened.batchId()).isEqualTo(batch.batchId());
        assertThat(opened.statements()).hasSize(2);
    }

    @Test
    void aBatchOfAnotherChainCountOrderOrEntryIsBad() {
        SignedBatch batch = SIGNER.sign(ID, 5, List.of(new KeyVetoStatement(ID), new KeyVetoStatement(ID)));
        byte[] first = batch.entries().get(0);
        byte[] second = batch.entries().get(1);
        assertThat(refusal(batch, "0".repeat(64))).isEqualTo(RefusalReason.BAD_BATCH);
        assertThat(refusal(new SignedBatch(batch.leaf(), List.of(first)), CHAIN))
                .isEqualTo(RefusalReason.BAD_BATCH);
        assertThat(refusal(new SignedBatch(batch.leaf(), List.of(second, first)), CHAIN))
                .isEqualTo(RefusalReason.BAD_BATCH);
        SignedBatch other = SIGNER.sign(ID, 5, List.of(new KeyVetoStatement("f".repeat(32)), new KeyVetoStatement(ID)));
        assertThat(refusal(new SignedBatch(batch.leaf(), other.entries()), CHAIN))
                .isEqualTo(RefusalReason.BAD_BATCH);
    }

    @Test
    void aBatchThatIsNotCanonicalOrTooLargeIsRefused() {
        SignedBatch batch = SIGNER.sign(ID, 5, List.of(new KeyVetoStatement(ID)));
        assertThat(refusal(new SignedBatch(new byte[] {'{', '}'}, batch.entries()), CHAIN))
                .isEqualTo(RefusalReason.NON_CANONICAL);
        assertThat(refusal(new SignedBatch(batch.leaf(), List.of(new byte[32_769])), CHAIN))
                .isEqualTo(RefusalReason.LIMIT);
        assertThat(refusal(
                        new SignedBatch(
                                batch.leaf(),
                                java.util.Collections.nCopies(
                                        1001, batch.entries().get(0))),
                        CHAIN))
                .isEqualTo(RefusalReason.LIMIT);
    }

    @Test
    void operatorsApproveOnlyTogether() {
        GovernanceOperatorSet operators = new GovernanceOperatorSet(
                Map.of("op1", key(1).publicKey(), "op2", key(2).publicKey(), "op3", key(3).publicKey()), 2);
        NewKeyStatement bare =
                new NewKeyStatement(List.of(), ID, ID, KEY.publicKey().base64());
        var one = GovernanceOperatorSet.sign(bare, CHAIN, "op1", key(1));
        var two = GovernanceOperatorSet.sign(one, CHAIN, "op2", key(2));
        assertThat(operators.approve(bare, CHAIN)).isFalse();
        assertThat(operators.approve(one, CHAIN)).isFalse();
        assertThat(operators.approve(GovernanceOperatorSet.sign(one, CHAIN, "op1", key(1)), CHAIN))
                .isFalse();
        assertThat(operators.approve(two, CHAIN)).isTrue();
        assertThat(operators.approve(two, "b".repeat(64))).isFalse();
        assertThat(operators.approve(GovernanceOperatorSet.sign(one, CHAIN, "op2", key(3)), CHAIN))
                .isFalse();
        assertThat(operators.approve(GovernanceOperatorSet.sign(two, CHAIN, "stranger", key(4)), CHAIN))
                .isFalse();
        NewPartyStatement other = NewPartyStatement.brand(
                ID, "Other", List.of(), ID, KEY.publicKey().base64());
        assertThat(operators.approve(other.withApprovals(two.approvals()), CHAIN))
                .isFalse();
    }
}
