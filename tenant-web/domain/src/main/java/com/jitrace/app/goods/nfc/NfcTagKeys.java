package com.jitrace.app.goods.nfc;

import com.jitrace.app.goods.code.Code;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The keys of one item's tag (docs/protect/nfc.md). No two items share a key, so a chip that is broken open gives away nothing about another. */
public final class NfcTagKeys {
    static final int KEYS = 5;

    private static final int FILE_READ_KEY = 1;
    private static final int META_READ_KEY = 2;
    private static final int KEY_BYTES = 16;

    private final SecretKeySpec batchSecret;
    private final Code code;

    public NfcTagKeys(byte[] batchSecret, Code code) {
        this.batchSecret = new SecretKeySpec(batchSecret, "HmacSHA256");
        this.code = code;
    }

    /** The message in the two parameters of a tap's link; empty unless this item's tag made it. */
    public Optional<NfcSunMessage> open(String data, String mac) {
        return NfcSunMessage.open(key(META_READ_KEY), key(FILE_READ_KEY), data, "", mac);
    }

    /** A MAC in hex for the server's own statements about this tag. The keys in the set-up file cannot make it. */
    public String seal(String statement) {
        return HexFormat.of().formatHex(derive("seal " + statement));
    }

    byte[] key(int number) {
        return derive("key " + number);
    }

    private byte[] derive(String use) {
        try {
            Mac mac = Mac.getInstance(batchSecret.getAlgorithm());
            mac.init(batchSecret);
            return Arrays.copyOf(mac.doFinal((code.value() + " " + use).getBytes(StandardCharsets.UTF_8)), KEY_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HMAC-SHA-256", e);
        }
    }
}
