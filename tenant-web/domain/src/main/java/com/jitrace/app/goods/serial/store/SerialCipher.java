package com.jitrace.app.goods.serial.store;

import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.SerialRow;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Hashes, encrypts and salts one brand's serials, so that a copy of its database gives none away. */
public final class SerialCipher {
    public static final int BLOCK_SERIALS = 64;
    public static final int HASH_BYTES = 12;
    public static final int SALT_BYTES = 16;

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final byte[] secret;
    private final byte[] indexKey;

    SerialCipher(byte[] secret) {
        this.secret = secret.clone();
        this.indexKey = derive("index");
    }

    /** For the brand's own export. It hashes texts, and opens no block of serials. */
    public byte[] indexKey() {
        return indexKey.clone();
    }

    /** The function serves one thread. */
    public Function<String, byte[]> hasher() {
        Mac mac = mac(indexKey);
        return text -> Arrays.copyOf(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)), HASH_BYTES);
    }

    /** A row's number is written only where it does not follow the one before. */
    public byte[] seal(SerialAdoption adoption, int block, List<SerialRow> rows) {
        StringBuilder lines = new StringBuilder();
        int expected = -1;
        for (SerialRow one : rows) {
            lines.append(one.row() == expected ? "" : one.row() + "\t")
                    .append(one.text())
                    .append('\n');
            expected = one.row() + 1;
        }
        return crypt(Cipher.ENCRYPT_MODE, adoption, block, lines.toString().getBytes(StandardCharsets.UTF_8));
    }

    List<SerialRow> open(SerialAdoption adoption, int block, byte[] sealed) {
        List<SerialRow> rows = new ArrayList<>();
        new String(crypt(Cipher.DECRYPT_MODE, adoption, block, sealed), StandardCharsets.UTF_8)
                .lines()
                .forEach(line -> {
                    int tab = line.indexOf('\t');
                    rows.add(new SerialRow(
                            tab < 0 ? rows.getLast().row() + 1 : Integer.parseInt(line, 0, tab, 10),
                            line.substring(tab + 1)));
                });
        return rows;
    }

    /** The salts of a block's items, one after the other: the key stream of a nonce that no text has. */
    public byte[] salts(SerialAdoption adoption, int block) {
        return crypt(Cipher.ENCRYPT_MODE, adoption, -1 - block, new byte[BLOCK_SERIALS * SALT_BYTES]);
    }

    /** Each adoption has a key of its own, and its blocks never change, so their numbers serve as nonces. */
    private byte[] crypt(int mode, SerialAdoption adoption, int nonce, byte[] input) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    mode,
                    new SecretKeySpec(derive(adoption.anchor()), "AES"),
                    new GCMParameterSpec(
                            TAG_BITS,
                            ByteBuffer.allocate(NONCE_BYTES).putInt(nonce).array()));
            return cipher.doFinal(input);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the serials of batch " + adoption.ref() + " do not open", e);
        }
    }

    private byte[] derive(String use) {
        return mac(secret).doFinal(use.getBytes(StandardCharsets.UTF_8));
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
