package com.jitrace.app.goods.nfc;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import org.bouncycastle.crypto.BlockCipher;
import org.bouncycastle.crypto.engines.AESEngine;
import org.bouncycastle.crypto.macs.CMac;
import org.bouncycastle.crypto.params.KeyParameter;

/**
 * What an NTAG 424 DNA signs at each read: a Secure Unique NFC message in AES mode (NXP AN12196).
 *
 * @param uid of the chip, 14 hex digits
 * @param counter how often the chip was read, below 2^24
 */
public record NfcSunMessage(String uid, int counter) {
    static final int DATA_DIGITS = 32;
    static final int MAC_DIGITS = 16;

    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final int BLOCK_BYTES = 16;
    private static final int UID_BYTES = 7;
    private static final int COUNTER_BYTES = 3;
    private static final byte WITH_UID_AND_COUNTER = (byte) 0xC7;
    private static final String SESSION_MAC_LABEL = "3CC300010080";

    /**
     * Empty unless a chip with these keys made the message.
     *
     * @param data the encrypted PICC data in hex
     * @param macInput the text of the link from the MAC's input offset up to the MAC
     */
    static Optional<NfcSunMessage> open(
            byte[] metaReadKey, byte[] fileReadKey, String data, String macInput, String mac) {
        if (!isHex(data, DATA_DIGITS) || !isHex(mac, MAC_DIGITS)) {
            return Optional.empty();
        }
        // CBC with a zero IV, which for one block is the cipher itself
        BlockCipher aes = AESEngine.newInstance();
        aes.init(false, new KeyParameter(metaReadKey));
        byte[] plain = new byte[BLOCK_BYTES];
        aes.processBlock(HEX.parseHex(data), 0, plain, 0);
        byte[] sessionKey = cmac(
                fileReadKey,
                ByteBuffer.allocate(BLOCK_BYTES)
                        .put(HEX.parseHex(SESSION_MAC_LABEL))
                        .put(plain, 1, UID_BYTES + COUNTER_BYTES)
                        .array());
        byte[] expected = everySecondByte(cmac(sessionKey, macInput.getBytes(StandardCharsets.US_ASCII)));
        if (!MessageDigest.isEqual(expected, HEX.parseHex(mac)) || plain[0] != WITH_UID_AND_COUNTER) {
            return Optional.empty();
        }
        int counter = Integer.reverseBytes(ByteBuffer.wrap(plain).getInt(1 + UID_BYTES)) & 0xFFFFFF;
        return Optional.of(new NfcSunMessage(HEX.formatHex(plain, 1, 1 + UID_BYTES), counter));
    }

    private static boolean isHex(String text, int digits) {
        return text.length() == digits && text.chars().allMatch(HexFormat::isHexDigit);
    }

    private static byte[] cmac(byte[] key, byte[] input) {
        CMac mac = new CMac(AESEngine.newInstance());
        mac.init(new KeyParameter(key));
        mac.update(input, 0, input.length);
        byte[] result = new byte[BLOCK_BYTES];
        mac.doFinal(result, 0);
        return result;
    }

    private static byte[] everySecondByte(byte[] full) {
        byte[] half = new byte[full.length / 2];
        for (int i = 0; i < half.length; i++) {
            half[i] = full[2 * i + 1];
        }
        return half;
    }
}
