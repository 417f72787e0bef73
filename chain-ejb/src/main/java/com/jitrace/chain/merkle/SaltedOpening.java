package com.jitrace.chain.merkle;

/** Salt and canonical bytes that open a commitment. Once the salt is erased, the value cannot be found by trying values. */
public record SaltedOpening(byte[] salt, byte[] canonicalValue) {
    public static final int SALT_BYTES = 16;

    public SaltedOpening {
        if (salt.length != SALT_BYTES) {
            throw new IllegalArgumentException("a salt has 16 bytes, not " + salt.length);
        }
        salt = salt.clone();
        canonicalValue = canonicalValue.clone();
    }

    /** H("jitrace/v1/open\n"‖salt‖JCS(value)): the hash that stands on the chain. */
    public Hash commitment() {
        return Hash.tagged(DomainSeparationTag.OPEN, salt, canonicalValue);
    }
}
