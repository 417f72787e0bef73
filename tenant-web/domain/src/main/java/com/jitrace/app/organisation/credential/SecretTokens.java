package com.jitrace.app.organisation.credential;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/**
 * Creates and hashes random secrets for API keys and links. Only their SHA-256 is stored; a fast hash is enough because they are random. Passwords
 * need {@link PasswordHasher}.
 */
public final class SecretTokens {
    private static final int BYTES = 32;

    private SecretTokens() {}

    /**
     * A new secret of 43 characters that need no encoding in an address.
     *
     * @param chance must be a secure source
     */
    public static String random(RandomGenerator chance) {
        byte[] random = new byte[BYTES];
        chance.nextBytes(random);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(random);
    }

    /** 64 hex digits. */
    public static String sha256(String secret) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(secret.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
