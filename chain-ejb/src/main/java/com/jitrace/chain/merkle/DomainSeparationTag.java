package com.jitrace.chain.merkle;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Prefix of every hashed or signed text. It names the purpose, so that a signature or hash for one purpose is void for every other. */
public enum DomainSeparationTag {
    GENESIS,
    SET,
    BATCH,
    ITEM,
    KEY,
    VAL,
    HIST,
    OFFER,
    ACCEPT,
    CLAIM,
    OPEN,
    RECEIPT,
    OWNER,
    REPORT,
    EPOCH,
    COUNTERSIGN;

    private final byte[] bytes =
            ("jitrace/v1/" + name().toLowerCase(Locale.ROOT) + "\n").getBytes(StandardCharsets.US_ASCII);

    /** The tag's bytes, including the line end. */
    public byte[] bytes() {
        return bytes.clone();
    }

    byte[] raw() {
        return bytes;
    }

    /** The tag followed by the value: the bytes to sign. */
    public byte[] before(byte[] value) {
        byte[] all = new byte[bytes.length + value.length];
        System.arraycopy(bytes, 0, all, 0, bytes.length);
        System.arraycopy(value, 0, all, bytes.length, value.length);
        return all;
    }
}
