package com.jitrace.app.goods.code;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.identifier.BatchRef;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.OptionalInt;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.codec.digest.DigestUtils;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;

/**
 * Derives all codes of one batch from its key, so that none is stored: code, salt, commitment and hidden code of item i, and i from a code
 * (docs/spec/codes.md; FF1 is NIST SP 800-38G, HKDF is RFC 5869). Not thread-safe.
 */
final class BatchCodeGenerator {
    private static final int INDEX_BITS = 26;
    static final int COUNT_MAX = 1 << INDEX_BITS;
    /** The index fills the highest bits of the first half. */
    private static final int INDEX_SHIFT = CodeBodyCipher.HALF_BITS - INDEX_BITS;

    private static final int KEY_BYTES = 32;
    private static final int SALT_BYTES = 16;
    private static final int INNER_SYMBOLS = 12;
    private static final byte[] ITEM_TAG = "jitrace/v1/item\n".getBytes(StandardCharsets.US_ASCII);

    private final BatchRef ref;
    private final Gtin gtin;
    private final int count;
    private final CodeBodyCipher cipher;
    private final Mac saltMac;
    private final Mac claimMac;
    private final MessageDigest sha256;

    BatchCodeGenerator(BatchRef ref, Gtin gtin, int count, byte[] batchKey) {
        if (count < 1
                || count > COUNT_MAX
                || ref.value().length() != Code.REF_SYMBOLS
                || batchKey.length != KEY_BYTES) {
            throw new IllegalArgumentException("not a batch: ref " + ref + ", " + count + " codes");
        }
        this.ref = ref;
        this.gtin = gtin;
        this.count = count;
        byte[] tweak = (gtin.value() + ref).getBytes(StandardCharsets.US_ASCII);
        this.cipher = new CodeBodyCipher(derive(batchKey, ref, "ff1"), tweak);
        this.saltMac = mac(derive(batchKey, ref, "salt"));
        this.claimMac = mac(derive(batchKey, ref, "claim"));
        this.sha256 = DigestUtils.getSha256Digest();
    }

    Gtin gtin() {
        return gtin;
    }

    int count() {
        return count;
    }

    /** The code of item i. */
    Code code(int index) {
        return new Code(text(index));
    }

    private String text(int index) {
        if (index < 0 || index >= count) {
            throw new IllegalArgumentException("the batch has items 0 to " + (count - 1) + ", not " + index);
        }
        CodeBodyCipher.Body body = cipher.encrypt(new CodeBodyCipher.Body((long) index << INDEX_SHIFT, 0));
        StringBuilder text = new StringBuilder(Code.LENGTH).append(ref);
        append(text, body.left());
        append(text, body.right());
        return text.append(CrockfordBase32.check(text.toString())).toString();
    }

    /** The index of a code; empty when this batch has no such code. All checks always run, so that the time does not show which one failed. */
    OptionalInt index(Code code) {
        String body = code.body();
        int half = Code.BODY_SYMBOLS / 2;
        CodeBodyCipher.Body plain =
                cipher.decrypt(new CodeBodyCipher.Body(number(body.substring(0, half)), number(body.substring(half))));
        long index = plain.left() >>> INDEX_SHIFT;
        boolean issued = plain.right() == 0 & plain.left() == index << INDEX_SHIFT & index < count;
        return issued & code.ref().equals(ref) ? OptionalInt.of((int) index) : OptionalInt.empty();
    }

    private static void append(StringBuilder text, long half) {
        for (int shift = CodeBodyCipher.HALF_BITS - CrockfordBase32.BITS; shift >= 0; shift -= CrockfordBase32.BITS) {
            text.append(CrockfordBase32.symbol((int) (half >>> shift) & 31));
        }
    }

    private static long number(String symbols) {
        long number = 0;
        for (int i = 0; i < symbols.length(); i++) {
            number = number << CrockfordBase32.BITS | CrockfordBase32.value(symbols.charAt(i));
        }
        return number;
    }

    /** The salt (16 bytes) of item i's commitment. */
    byte[] salt(int index) {
        return Arrays.copyOf(
                saltMac.doFinal(ByteBuffer.allocate(8).putLong(index).array()), SALT_BYTES);
    }

    /** d_i, the 32-byte leaf input of item i in the batch's commitment. */
    byte[] commitment(int index) {
        sha256.update(ITEM_TAG);
        sha256.update(salt(index));
        sha256.update(gtin.value().getBytes(StandardCharsets.US_ASCII));
        return sha256.digest(text(index).getBytes(StandardCharsets.US_ASCII));
    }

    /** Whether the typed text has the length and the check symbol of a hidden code. */
    static boolean isInnerForm(String typed) {
        String text = CrockfordBase32.tidy(typed);
        return text.length() == INNER_SYMBOLS + 1
                && CrockfordBase32.areSymbols(text)
                && CrockfordBase32.check(text.substring(0, INNER_SYMBOLS)) == text.charAt(INNER_SYMBOLS);
    }

    /** The hidden code of item i: 12 symbols and a check symbol. */
    String inner(int index) {
        return inner(code(index));
    }

    /** The hidden code that belongs to a code of this batch. */
    String inner(Code code) {
        byte[] mac = claimMac.doFinal((gtin.value() + code.value()).getBytes(StandardCharsets.US_ASCII));
        long bits = ByteBuffer.wrap(mac).getLong() >>> 4;
        StringBuilder text = new StringBuilder(INNER_SYMBOLS + 1);
        for (int j = INNER_SYMBOLS - 1; j >= 0; j--) {
            text.append(CrockfordBase32.symbol((int) (bits >>> (5 * j) & 31)));
        }
        return text.append(CrockfordBase32.check(text.toString())).toString();
    }

    static byte[] derive(byte[] batchKey, BatchRef ref, String use) {
        HKDFBytesGenerator hkdf = new HKDFBytesGenerator(new SHA256Digest());
        hkdf.init(new HKDFParameters(
                batchKey,
                ref.value().getBytes(StandardCharsets.US_ASCII),
                ("jitrace/v1/" + use).getBytes(StandardCharsets.US_ASCII)));
        byte[] out = new byte[KEY_BYTES];
        hkdf.generateBytes(out, 0, out.length);
        return out;
    }

    private static Mac mac(byte[] key) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
