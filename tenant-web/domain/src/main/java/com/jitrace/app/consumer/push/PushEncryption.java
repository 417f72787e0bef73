package com.jitrace.app.consumer.push;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.util.Arrays;

/** Encrypts a message for one browser, as a single record of aes128gcm (RFC 8291, sections 3.4 and 4). */
final class PushEncryption {
    static final int CONTENT_BYTES_MAX = 3_993;

    private static final X9ECParameters CURVE = CustomNamedCurves.getByName("secp256r1");
    private static final int RECORD_BYTES = 4_096;
    private static final int SALT_BYTES = 16;
    private static final int SECRET_BYTES = 32;
    private static final int KEY_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final byte LAST_RECORD = 2;

    private PushEncryption() {}

    /** Throws IllegalArgumentException for a point that is not on the curve. */
    static ECPoint point(String base64url) {
        return CURVE.getCurve().decodePoint(Base64.getUrlDecoder().decode(base64url));
    }

    /** With a new key and salt. */
    static byte[] encrypt(PushAddress to, byte[] content, RandomGenerator random) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        byte[] secret = new byte[SECRET_BYTES];
        BigInteger key;
        do {
            random.nextBytes(secret);
            key = new BigInteger(1, secret);
        } while (key.signum() == 0 || key.compareTo(CURVE.getN()) >= 0);
        return encrypt(to, content, key, salt);
    }

    static byte[] encrypt(PushAddress to, byte[] content, BigInteger senderKey, byte[] salt) {
        if (content.length > CONTENT_BYTES_MAX) {
            throw new IllegalArgumentException("too long for a push message: " + content.length + " bytes");
        }
        ECPoint receiver = point(to.publicKey());
        byte[] sender =
                new FixedPointCombMultiplier().multiply(CURVE.getG(), senderKey).getEncoded(false);
        byte[] shared =
                receiver.multiply(senderKey).normalize().getAffineXCoord().getEncoded();
        byte[] material = derive(
                shared,
                Base64.getUrlDecoder().decode(to.authSecret()),
                Arrays.concatenate(label("WebPush: info"), receiver.getEncoded(false), sender),
                SECRET_BYTES);
        byte[] sizes = ByteBuffer.allocate(Integer.BYTES + 1)
                .putInt(RECORD_BYTES)
                .put((byte) sender.length)
                .array();
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(derive(material, salt, label("Content-Encoding: aes128gcm"), KEY_BYTES), "AES"),
                    new GCMParameterSpec(
                            TAG_BITS, derive(material, salt, label("Content-Encoding: nonce"), NONCE_BYTES)));
            return Arrays.concatenate(salt, sizes, sender, cipher.doFinal(Arrays.append(content, LAST_RECORD)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    private static byte[] label(String text) {
        return (text + "\0").getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] derive(byte[] material, byte[] salt, byte[] info, int bytes) {
        HKDFBytesGenerator hkdf = new HKDFBytesGenerator(new SHA256Digest());
        hkdf.init(new HKDFParameters(material, salt, info));
        byte[] derived = new byte[bytes];
        hkdf.generateBytes(derived, 0, bytes);
        return derived;
    }
}
