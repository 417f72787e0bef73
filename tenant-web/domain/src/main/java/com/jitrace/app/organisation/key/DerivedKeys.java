package com.jitrace.app.organisation.key;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import org.bouncycastle.crypto.BlockCipher;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.engines.AESEngine;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.bouncycastle.crypto.params.KeyParameter;

/** What follows from an organisation's key, so that an older backup and the chain together give all its codes (docs/spec/codes.md). */
public final class DerivedKeys {
    private static final int KEY_BYTES = 32;
    private static final int SALT_BYTES = 16;
    private static final String BEFORE_GTIN = "01";

    private final byte[] organisationKey;

    DerivedKeys(byte[] organisationKey) {
        this.organisationKey = organisationKey;
    }

    public byte[] batchKey(BatchRef ref) {
        return derive(ref.value(), "batch-key");
    }

    /** Tells consumers' networks apart without naming them. */
    public int networkHash(String network) {
        return ByteBuffer.wrap(derive(network, "network-hash")).getInt();
    }

    /** The document with the salt that keeps its hash from being guessed (docs/spec/documents.md). Equal documents get equal salts. */
    public CanonicalJson salted(CanonicalJson document) {
        byte[] salt = derive(Hash.over(document.canonical()).hex(), "document-salt");
        return document.with("salt", HexFormat.of().formatHex(salt, 0, SALT_BYTES));
    }

    /** @param gtin 14 digits */
    public ProductId productId(String gtin) {
        return new ProductId(HexFormat.of().formatHex(cipher(true, ascii(BEFORE_GTIN + gtin))));
    }

    /** Empty for the random ids of earlier releases. */
    public Optional<String> gtinOf(ProductId productId) {
        return Optional.of(new String(
                        cipher(false, HexFormat.of().parseHex(productId.value())), StandardCharsets.US_ASCII))
                .filter(text -> text.matches(BEFORE_GTIN + "[0-9]{14}"))
                .map(text -> text.substring(BEFORE_GTIN.length()));
    }

    private byte[] cipher(boolean encrypts, byte[] block) {
        BlockCipher aes = AESEngine.newInstance();
        aes.init(encrypts, new KeyParameter(derive("", "product-id")));
        byte[] result = new byte[aes.getBlockSize()];
        aes.processBlock(block, 0, result, 0);
        return result;
    }

    private byte[] derive(String salt, String use) {
        HKDFBytesGenerator hkdf = new HKDFBytesGenerator(new SHA256Digest());
        hkdf.init(new HKDFParameters(organisationKey, ascii(salt), ascii("jitrace/v1/" + use)));
        byte[] key = new byte[KEY_BYTES];
        hkdf.generateBytes(key, 0, key.length);
        return key;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
