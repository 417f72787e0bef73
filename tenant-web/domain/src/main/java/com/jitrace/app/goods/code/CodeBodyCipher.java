package com.jitrace.app.goods.code;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/**
 * FF1 of NIST SP 800-38G for the body of a code: 14 symbols of 5 bits under one key and one tweak, as two halves of 35 bits. It has to be fast,
 * because one proof derives 64 codes. The radix is a power of two, so the arithmetic fits into a long; and all blocks but the last are the same for
 * every code, so a round needs one AES block. Not thread-safe.
 */
final class CodeBodyCipher {
    static final int HALF_BITS = Code.BODY_SYMBOLS / 2 * CrockfordBase32.BITS;
    private static final int ROUNDS = 10;
    private static final long HALF = (1L << HALF_BITS) - 1;
    private static final int HALF_BYTES = (HALF_BITS + 7) / 8;
    private static final int BLOCK = 16;
    /** In the last block, the number of the round precedes the half. */
    private static final int ROUND_AT = BLOCK - HALF_BYTES - 1;
    /** FF1 adds a number of 4⌈5/4⌉ + 4 bytes modulo a half, so only its last bytes are needed. */
    private static final int SUM_AT = 12 - HALF_BYTES;

    /** The JDK's, because it uses the processor's AES instructions. */
    private final Cipher aes;
    /** The last block, combined with all blocks before it, without the number of the round and the half. */
    private final byte[] last;

    private final byte[] block = new byte[BLOCK];
    private final byte[] encrypted = new byte[BLOCK];

    /**
     * @param key 16, 24 or 32 bytes
     * @param tweak a further input on which the codes depend; public, of any length
     */
    CodeBodyCipher(byte[] key, byte[] tweak) {
        this.aes = singleBlocks(key);
        byte[] first = {
            1,
            2,
            1,
            0,
            0,
            (byte) CrockfordBase32.ALPHABET.length(),
            ROUNDS,
            Code.BODY_SYMBOLS / 2,
            0,
            0,
            0,
            Code.BODY_SYMBOLS,
            (byte) (tweak.length >>> 24),
            (byte) (tweak.length >>> 16),
            (byte) (tweak.length >>> 8),
            (byte) tweak.length
        };
        byte[] chained = new byte[BLOCK];
        encryptBlock(first, chained);
        int blocks = (tweak.length + 1 + HALF_BYTES + BLOCK - 1) / BLOCK;
        byte[] rest = Arrays.copyOf(tweak, blocks * BLOCK);
        for (int i = 0; i < rest.length; i++) {
            if (i > 0 && i % BLOCK == 0) {
                encryptBlock(chained, chained);
            }
            chained[i % BLOCK] ^= rest[i];
        }
        this.last = chained;
    }

    /** @param body 14 symbols as two halves, in their order */
    Body encrypt(Body body) {
        long left = body.left();
        long right = body.right();
        for (int round = 0; round < ROUNDS; round++) {
            long sum = (left + number(round, right)) & HALF;
            left = right;
            right = sum;
        }
        return new Body(left, right);
    }

    Body decrypt(Body body) {
        long left = body.left();
        long right = body.right();
        for (int round = ROUNDS - 1; round >= 0; round--) {
            long difference = (right - number(round, left)) & HALF;
            right = left;
            left = difference;
        }
        return new Body(left, right);
    }

    /** Two halves of 35 bits. */
    record Body(long left, long right) {}

    private long number(int round, long half) {
        System.arraycopy(last, 0, block, 0, BLOCK);
        block[ROUND_AT] ^= (byte) round;
        for (int i = 0; i < HALF_BYTES; i++) {
            block[BLOCK - 1 - i] ^= (byte) (half >>> (8 * i));
        }
        encryptBlock(block, encrypted);
        long number = 0;
        for (int i = 0; i < HALF_BYTES; i++) {
            number = (number << 8) | (encrypted[SUM_AT + i] & 0xff);
        }
        return number;
    }

    private static Cipher singleBlocks(byte[] key) {
        try {
            Cipher cipher = Cipher.getInstance("AES/ECB/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"));
            return cipher;
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("no AES key has " + key.length + " bytes", e);
        }
    }

    private void encryptBlock(byte[] from, byte[] to) {
        try {
            aes.update(from, 0, BLOCK, to);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a block has " + BLOCK + " bytes", e);
        }
    }
}
