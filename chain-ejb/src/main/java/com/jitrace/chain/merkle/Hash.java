package com.jitrace.chain.merkle;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;

/** An immutable SHA-256 value of 32 bytes, ordered by its unsigned bytes. */
public final class Hash implements Comparable<Hash> {
    public static final int BYTES = 32;

    /** 32 zero bytes: the hash of an empty subtree in both state trees. */
    public static final Hash ZERO = new Hash(new byte[BYTES]);

    private static final byte[] DIGITS = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);
    private static final ThreadLocal<MessageDigest> SHA256 = ThreadLocal.withInitial(Hash::sha256);

    private final byte[] bytes;

    private Hash(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Copies 32 bytes, starting at {@code offset}. */
    public static Hash at(byte[] from, int offset) {
        if (offset < 0 || from.length - offset < BYTES) {
            throw new IllegalArgumentException("no 32 bytes at " + offset + " of " + from.length);
        }
        return new Hash(Arrays.copyOfRange(from, offset, offset + BYTES));
    }

    public static Hash of(byte[] value) {
        if (value.length != BYTES) {
            throw new IllegalArgumentException("a hash has 32 bytes, not " + value.length);
        }
        return at(value, 0);
    }

    /** Reads 64 lower-case hex digits. */
    public static Hash hex(String text) {
        if (!isHex(text)) {
            throw new IllegalArgumentException("not 64 lower-case hex digits: " + text);
        }
        byte[] bytes = new byte[BYTES];
        for (int at = 0; at < BYTES; at++) {
            bytes[at] = (byte) (digit(text.charAt(2 * at)) << 4 | digit(text.charAt(2 * at + 1)));
        }
        return new Hash(bytes);
    }

    /** In ASCII the low four bits count from '0' and from 'a' = 1, and only the letters have bit 6. */
    private static int digit(char hex) {
        return (hex & 15) + 9 * (hex >> 6);
    }

    /** Whether these are 64 lower-case hex digits. The loop has no branch: the processor cannot guess whether a digit or a letter comes next. */
    public static boolean isHex(String text) {
        if (text.length() != 2 * BYTES) {
            return false;
        }
        int outside = 0;
        for (int at = 0; at < 2 * BYTES; at++) {
            char c = text.charAt(at);
            outside |= ((c - '0') | ('9' - c)) & ((c - 'a') | ('f' - c));
        }
        return outside >= 0;
    }

    /** SHA-256 of the concatenated parts. */
    public static Hash over(byte[]... parts) {
        MessageDigest digest = SHA256.get();
        for (byte[] part : parts) {
            digest.update(part);
        }
        return new Hash(digest.digest());
    }

    /** SHA-256 of a tag and the concatenated parts. */
    public static Hash tagged(DomainSeparationTag tag, byte[]... parts) {
        MessageDigest digest = SHA256.get();
        digest.update(tag.raw());
        for (byte[] part : parts) {
            digest.update(part);
        }
        return new Hash(digest.digest());
    }

    static Hash node(byte prefix, Hash left, Hash right) {
        MessageDigest digest = SHA256.get();
        digest.update(prefix);
        digest.update(left.bytes);
        digest.update(right.bytes);
        return new Hash(digest.digest());
    }

    static Hash leaf(byte prefix, byte[] first, byte[] second) {
        MessageDigest digest = SHA256.get();
        digest.update(prefix);
        digest.update(first);
        digest.update(second);
        return new Hash(digest.digest());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("a JDK without SHA-256", e);
        }
    }

    public byte[] bytes() {
        return bytes.clone();
    }

    public void copyTo(byte[] target, int offset) {
        System.arraycopy(bytes, 0, target, offset, BYTES);
    }

    public String hex() {
        byte[] digits = new byte[2 * BYTES];
        for (int at = 0; at < BYTES; at++) {
            digits[2 * at] = DIGITS[(bytes[at] >> 4) & 15];
            digits[2 * at + 1] = DIGITS[bytes[at] & 15];
        }
        return new String(digits, StandardCharsets.ISO_8859_1);
    }

    public boolean isZero() {
        return equals(ZERO);
    }

    /** Bit 0 is the most significant bit of the first byte. */
    public boolean bit(int index) {
        return (bytes[index >> 3] >> (7 - (index & 7)) & 1) == 1;
    }

    @Override
    public int compareTo(Hash other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Hash hash && Arrays.equals(bytes, hash.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return hex();
    }

    /** One base64 text for all hashes; a list of hex texts would be half as large again. */
    public static String joined(List<Hash> hashes) {
        byte[] all = new byte[hashes.size() * BYTES];
        for (int i = 0; i < hashes.size(); i++) {
            hashes.get(i).copyTo(all, i * BYTES);
        }
        return Base64.getEncoder().encodeToString(all);
    }

    /** Reads what {@link #joined} wrote; throws IllegalArgumentException for anything else. */
    public static List<Hash> split(String base64) {
        byte[] all = Base64.getDecoder().decode(base64);
        if (all.length % BYTES != 0) {
            throw new IllegalArgumentException("hashes of " + all.length + " bytes");
        }
        return IntStream.range(0, all.length / BYTES)
                .mapToObj(i -> of(Arrays.copyOfRange(all, i * BYTES, (i + 1) * BYTES)))
                .toList();
    }
}
