package com.jitrace.chain.signing;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import java.lang.System.Logger.Level;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Signature;
import java.security.SignatureException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Verifies Ed25519 with Amazon Corretto Crypto Provider, by the same rule as Bouncy Castle in {@link PublicKey}. The key is of full order, so [S]B −
 * [k]A is, or it is the neutral point. The provider compares that point's bytes with R, and refuses an S that is not below the group order. So only
 * the neutral R is left to refuse.
 */
final class NativeSignatureVerifier {
    private static final System.Logger LOG = System.getLogger(NativeSignatureVerifier.class.getName());
    private static final String ALGORITHM = "EdDSA";
    private static final byte[] NEUTRAL = Arrays.copyOf(new byte[] {1}, PublicKey.BYTES);

    /** Loading takes half a second of processor time, which a short command would never get back. */
    private static final int CHECKS_BEFORE_LOADING = 500;

    private static final int CHECKS_WORTH_WAITING = 2_000;
    private static final AtomicLong CHECKS = new AtomicLong();
    private static volatile Optional<NativeSignatureVerifier> loaded = Optional.empty();

    private final ThreadLocal<Signature> signatures;

    private NativeSignatureVerifier(Provider provider) {
        this.signatures = ThreadLocal.withInitial(() -> signature(provider));
    }

    /** The verifier for the next check; empty while it is not loaded. No check waits for that. */
    static Optional<NativeSignatureVerifier> ready() {
        if (loaded.isEmpty() && CHECKS.incrementAndGet() == CHECKS_BEFORE_LOADING) {
            Thread.ofPlatform().name("jitrace-verifier").daemon().start(() -> loaded = load());
        }
        return loaded;
    }

    /** Loads it now if so many checks pay for that. Otherwise the JVM compiles the verifier in Java meanwhile, in vain. */
    static void expect(long checks) {
        if (checks >= CHECKS_WORTH_WAITING && CHECKS.getAndAdd(CHECKS_BEFORE_LOADING) < CHECKS_BEFORE_LOADING) {
            loaded = load();
        }
    }

    /** Empty on systems for which the provider has no build. */
    static Optional<NativeSignatureVerifier> load() {
        try {
            AmazonCorrettoCryptoProvider.INSTANCE.assertHealthy();
            return Optional.of(new NativeSignatureVerifier(AmazonCorrettoCryptoProvider.INSTANCE));
        } catch (RuntimeException | LinkageError e) {
            LOG.log(Level.INFO, "signatures are verified in Java, which is slower: {0}", String.valueOf(e));
            return Optional.empty();
        }
    }

    private static Signature signature(Provider provider) {
        try {
            return Signature.getInstance(ALGORITHM, provider);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a provider without " + ALGORITHM, e);
        }
    }

    /** A key as providers take it: RFC 8410. */
    static final class Key implements java.security.PublicKey {
        private static final long serialVersionUID = 1;
        private static final byte[] PREFIX = HexFormat.of().parseHex("302a300506032b6570032100");

        private final byte[] raw;

        Key(byte[] raw) {
            this.raw = raw;
        }

        @Override
        public String getAlgorithm() {
            return ALGORITHM;
        }

        @Override
        public String getFormat() {
            return "X.509";
        }

        @Override
        public byte[] getEncoded() {
            byte[] encoded = Arrays.copyOf(PREFIX, PREFIX.length + raw.length);
            System.arraycopy(raw, 0, encoded, PREFIX.length, raw.length);
            return encoded;
        }
    }

    /** @param key of full order */
    boolean verifies(Key key, byte[] message, byte[] signature) {
        if (signature.length != PublicKey.SIGNATURE_BYTES
                || Arrays.equals(signature, 0, NEUTRAL.length, NEUTRAL, 0, NEUTRAL.length)) {
            return false;
        }
        Signature verifier = signatures.get();
        try {
            verifier.initVerify(key);
            verifier.update(message);
            return verifier.verify(signature);
        } catch (SignatureException e) {
            return false; // the provider's answer to some malformed signatures
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the provider refuses a valid key", e);
        }
    }
}
