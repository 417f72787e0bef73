package com.jitrace.chain.signing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.TestSeed;
import com.jitrace.rules.TestSize;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Validators that verify natively and validators that verify in Java must never disagree about a signature. */
@Tag("deep-chain")
@Tag("computing")
class TwoVerifiersIT {
    private static final int CASES = TestSize.of("verifiers.cases", 120_000, 20_000);
    private static final int KEYS = 64;
    private static final List<Curve.Point> SMALL = Curve.multiples(
            Curve.decoded(HexFormat.of().parseHex("26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05"))
                    .orElseThrow());
    private static final List<byte[]> SPELLINGS = Curve.spellings(SMALL);

    private enum Kind {
        AS_SIGNED,
        SIGNED_BY_HAND,
        BIT_OF_THE_SIGNATURE,
        BIT_OF_THE_MESSAGE,
        S_PLUS_THE_ORDER,
        SMALL_R,
        SMALL_R_WITH_ITS_S,
        MIXED_R_WITH_ITS_S,
        RANDOM_BYTES,
        OTHER_LENGTH
    }

    private final Random chance = new Random(TestSeed.or(26));

    /** A key's holder, who knows its scalar and so can make signatures that no library makes. */
    private record Holder(SecretKey key, BigInteger scalar) {
        static Holder of(byte[] seed) throws NoSuchAlgorithmException {
            byte[] scalar = Arrays.copyOf(MessageDigest.getInstance("SHA-512").digest(seed), 32);
            scalar[0] &= (byte) 248;
            scalar[31] = (byte) ((scalar[31] & 127) | 64);
            return new Holder(SecretKey.ofSeed(seed), Curve.number(scalar));
        }

        /** R ‖ r + k·a. */
        byte[] sign(byte[] message, byte[] point, BigInteger r) throws NoSuchAlgorithmException {
            MessageDigest challenge = MessageDigest.getInstance("SHA-512");
            challenge.update(point);
            challenge.update(key.publicKey().raw());
            BigInteger k = Curve.number(challenge.digest(message));
            return joined(point, Curve.little(k.multiply(scalar).add(r).mod(Curve.ORDER)));
        }
    }

    private static byte[] joined(byte[] r, byte[] s) {
        byte[] signature = Arrays.copyOf(r, 64);
        System.arraycopy(s, 0, signature, 32, 32);
        return signature;
    }

    private byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        chance.nextBytes(bytes);
        return bytes;
    }

    private byte[] bent(byte[] bytes) {
        byte[] bent = bytes.clone();
        bent[chance.nextInt(bent.length)] ^= (byte) (1 << chance.nextInt(8));
        return bent;
    }

    private <T> T any(List<T> all) {
        return all.get(chance.nextInt(all.size()));
    }

    /** @param other lends its scalar as r, and its public key as r·B */
    private byte[] signature(Kind kind, Holder holder, Holder other, byte[] message) throws NoSuchAlgorithmException {
        byte[] signed = holder.key.sign(kind == Kind.BIT_OF_THE_MESSAGE ? bent(message) : message);
        byte[] s = Arrays.copyOfRange(signed, 32, 64);
        byte[] point = other.key.publicKey().raw();
        return switch (kind) {
            case AS_SIGNED, BIT_OF_THE_MESSAGE -> signed;
            case SIGNED_BY_HAND -> holder.sign(message, point, other.scalar);
            case BIT_OF_THE_SIGNATURE -> bent(signed);
            case S_PLUS_THE_ORDER ->
                joined(
                        signed,
                        Curve.little(
                                Curve.number(s).add(Curve.ORDER.multiply(BigInteger.valueOf(chance.nextInt(1, 15))))));
            case SMALL_R -> joined(any(SPELLINGS), s);
            case SMALL_R_WITH_ITS_S -> holder.sign(message, any(SPELLINGS), BigInteger.ZERO);
            case MIXED_R_WITH_ITS_S ->
                holder.sign(
                        message,
                        Curve.decoded(point)
                                .orElseThrow()
                                .plus(any(SMALL.subList(0, 7)))
                                .encoded(),
                        other.scalar);
            case RANDOM_BYTES -> bytes(64);
            case OTHER_LENGTH -> Arrays.copyOf(signed, any(List.of(0, 32, 63, 65, 128)));
        };
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "the provider has no build here")
    void bothAcceptWhatWasSignedAndNothingElse() throws NoSuchAlgorithmException {
        assertThat(SMALL.getLast()).isEqualTo(new Curve.Point(BigInteger.ZERO, BigInteger.ONE));
        NativeSignatureVerifier provider = NativeSignatureVerifier.load().orElseThrow();
        Holder[] holders = new Holder[KEYS];
        for (int i = 0; i < KEYS; i++) {
            holders[i] = Holder.of(bytes(32));
        }
        for (int i = 0; i < CASES; i++) {
            Kind kind = Kind.values()[i % Kind.values().length];
            Holder holder = holders[chance.nextInt(KEYS)];
            byte[] message = bytes(chance.nextInt(1, 400));
            byte[] signature = signature(kind, holder, holders[chance.nextInt(KEYS)], message);
            PublicKey key = holder.key.publicKey();
            boolean valid = kind == Kind.AS_SIGNED || kind == Kind.SIGNED_BY_HAND;
            assertThat(List.of(
                            key.verifiesInJava(message, signature),
                            provider.verifies(new NativeSignatureVerifier.Key(key.raw()), message, signature)))
                    .as("case %d, %s: Java, native", i, kind)
                    .containsExactly(valid, valid);
        }
        System.out.println("two verifiers: " + CASES + " cases, 0 differences");
    }

    @Test
    void whereTheProviderDoesNotLoadJavaVerifies() throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Dcom.amazon.corretto.crypto.provider.useExternalLib=true",
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        WithoutProvider.class.getName())
                .redirectErrorStream(true)
                .start();
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("signatures are verified in Java", "loaded false, verified 1000");
        assertThat(process.waitFor()).isZero();
    }

    static final class WithoutProvider {
        private WithoutProvider() {}

        public static void main(String[] arguments) {
            SecretKey key = SecretKey.ofSeed(new byte[32]);
            byte[] signature = key.sign(new byte[1]);
            int verified = 0;
            for (int i = 0; i < 1_000; i++) {
                verified += key.publicKey().verifies(new byte[1], signature) ? 1 : 0;
            }
            System.out.println("loaded " + NativeSignatureVerifier.load().isPresent() + ", verified " + verified);
        }
    }
}
