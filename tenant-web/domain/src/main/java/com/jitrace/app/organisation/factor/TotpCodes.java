package com.jitrace.app.organisation.factor;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.bouncycastle.crypto.digests.SHA1Digest;
import org.bouncycastle.crypto.macs.HMac;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.util.encoders.Base32;

/** The codes of authenticator apps (RFC 6238): HMAC-SHA-1, six digits, 30 seconds. */
final class TotpCodes {
    private static final int SECRET_BYTES = 20;
    private static final long STEP_MILLIS = 30_000;

    private TotpCodes() {}

    static String newSecret(RandomGenerator random) {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return Base32.toBase32String(secret);
    }

    static boolean isSecret(String text) {
        return text.matches("[A-Z2-7]{32}");
    }

    /** The time step of this code; the phone's clock may be one step off. */
    static Optional<Long> step(String secret, String code, long now) {
        return Stream.of(now + STEP_MILLIS, now, now - STEP_MILLIS)
                .filter(time -> MessageDigest.isEqual(
                        at(secret, time).getBytes(StandardCharsets.UTF_8), code.getBytes(StandardCharsets.UTF_8)))
                .map(time -> time / STEP_MILLIS)
                .findFirst();
    }

    static String at(String secret, long millis) {
        HMac mac = new HMac(new SHA1Digest());
        mac.init(new KeyParameter(Base32.decode(secret)));
        mac.update(ByteBuffer.allocate(Long.BYTES).putLong(millis / STEP_MILLIS).array(), 0, Long.BYTES);
        byte[] hash = new byte[mac.getMacSize()];
        mac.doFinal(hash, 0);
        int number = ByteBuffer.wrap(hash).getInt(hash[hash.length - 1] & 0xf) & Integer.MAX_VALUE;
        return String.format(Locale.ROOT, "%06d", number % 1_000_000);
    }
}
