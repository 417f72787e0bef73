package com.jitrace.app.organisation.key;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.random.RandomGenerator;

/** Encrypts secrets of the control database that must be read again, under the key-encryption key. */
@ApplicationScoped
public class SecretSealer {
    private static final String OWNER = "the platform";

    private final KeyEncryptionKey kek;
    private final RandomGenerator random;

    @Inject
    SecretSealer(KeyEncryptionKey kek, RandomGenerator random) {
        this.kek = kek;
        this.random = random;
    }

    /** Base64url; it opens only with the same kind and name. */
    public String seal(String kind, String name, String secret) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(KeyWrapper.wrap(
                        kek.bytes(), secret.getBytes(StandardCharsets.UTF_8), OWNER, kind, name, random));
    }

    public String open(String kind, String name, String sealed) {
        return new String(
                KeyWrapper.unwrap(kek.bytes(), Base64.getUrlDecoder().decode(sealed), OWNER, kind, name),
                StandardCharsets.UTF_8);
    }

    /** Seals under the present key what is sealed under it or the previous one. */
    String reseal(KeyEncryptionKey previous, String kind, String name, String sealed) {
        byte[] secret = KeyWrapper.unwrapWithEither(
                previous.bytes(), kek.bytes(), Base64.getUrlDecoder().decode(sealed), OWNER, kind, name);
        return seal(kind, name, new String(secret, StandardCharsets.UTF_8));
    }
}
