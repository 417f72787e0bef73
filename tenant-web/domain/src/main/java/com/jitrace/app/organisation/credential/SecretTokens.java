package com.jitrace.app.organisation.credential;

import java.util.Base64;
import java.util.random.RandomGenerator;
import org.apache.commons.codec.digest.DigestUtils;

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
        return DigestUtils.sha256Hex(secret);
    }
}
