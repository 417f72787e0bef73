package com.jitrace.chain.signing;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * An Ed25519 public key that passed full validation, with its decoded point. Verification is strict RFC 8032: key and R canonical and of full
 * order, S below the group order. Otherwise honest nodes could disagree about a signature; the JDK's verifier, for example, accepts keys of small
 * order.
 */
public final class PublicKey {
    public static final int BYTES = Ed25519.PUBLIC_KEY_SIZE;
    public static final int SIGNATURE_BYTES = Ed25519.SIGNATURE_SIZE;

    /** Validated keys are cached: validation costs half a signature check, and every block reads the validator sets several times. */
    private static final int KNOWN_KEYS_MAX = 10_000;

    private static final Map<ByteBuffer, PublicKey> KNOWN =
            Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
                @Override
                protected boolean removeEldestEntry(Map.Entry<ByteBuffer, PublicKey> eldest) {
                    return size() > KNOWN_KEYS_MAX;
                }
            });

    private final byte[] raw;
    private final Ed25519.PublicPoint point;
    private final NativeSignatureVerifier.Key encoded;

    private PublicKey(byte[] raw, Ed25519.PublicPoint point) {
        this.raw = raw;
        this.point = point;
        this.encoded = new NativeSignatureVerifier.Key(raw);
    }

    /** Empty if these are not the canonical bytes of a point of full order. */
    public static Optional<PublicKey> of(byte[] raw) {
        if (raw.length != BYTES) {
            return Optional.empty();
        }
        PublicKey known = KNOWN.get(ByteBuffer.wrap(raw));
        if (known != null) {
            return Optional.of(known);
        }
        byte[] copy = raw.clone();
        Optional<PublicKey> key = Optional.ofNullable(Ed25519.validatePublicKeyFullExport(copy, 0))
                .map(p -> new PublicKey(copy, p));
        key.ifPresent(k -> KNOWN.put(ByteBuffer.wrap(copy), k));
        return key;
    }

    public static Optional<PublicKey> ofBase64(String text) {
        try {
            return of(Base64.getDecoder().decode(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Prepares for about this many checks, which can take a second. */
    public static void expectChecks(long checks) {
        NativeSignatureVerifier.expect(checks);
    }

    public boolean verifies(byte[] message, byte[] signature) {
        Optional<NativeSignatureVerifier> faster = NativeSignatureVerifier.ready();
        return faster.isPresent()
                ? faster.get().verifies(encoded, message, signature)
                : verifiesInJava(message, signature);
    }

    boolean verifiesInJava(byte[] message, byte[] signature) {
        return signature.length == SIGNATURE_BYTES
                && Ed25519.validatePublicKeyFull(signature, 0)
                && Ed25519.verify(signature, 0, point, message, 0, message.length);
    }

    public byte[] raw() {
        return raw.clone();
    }

    public String base64() {
        return Base64.getEncoder().encodeToString(raw);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PublicKey key && Arrays.equals(raw, key.raw);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(raw);
    }

    @Override
    public String toString() {
        return HexFormat.of().formatHex(raw);
    }
}
