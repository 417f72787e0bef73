package com.jitrace.launcher.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.util.HexFormat;
import org.bouncycastle.bcpg.SymmetricKeyAlgorithmTags;
import org.bouncycastle.openpgp.PGPEncryptedDataGenerator;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPKeyRing;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.operator.bc.BcPGPDataEncryptorBuilder;
import org.bouncycastle.openpgp.operator.bc.BcPublicKeyKeyEncryptionMethodGenerator;

/** The half of the recovery key that stays on the machine. It encrypts, and opens nothing. */
public record RecoveryPublicKey(PGPPublicKey encryptionKey) {
    private static final int PACKET_BYTES = 1 << 16;

    static RecoveryPublicKey of(PGPKeyRing ring) throws IOException {
        for (PGPPublicKey key : (Iterable<PGPPublicKey>) ring::getPublicKeys) {
            if (!key.isMasterKey() && key.isEncryptionKey()) {
                return new RecoveryPublicKey(key);
            }
        }
        throw new IOException("the recovery key has no subkey that encrypts");
    }

    /** The key's id as gpg prints it. */
    public String id() {
        return idOf(encryptionKey.getKeyID());
    }

    static String idOf(long keyId) {
        return HexFormat.of().withUpperCase().toHexDigits(keyId);
    }

    /** Begins an integrity-protected packet of version 1 (RFC 9580, 5.13.1), because GnuPG does not read version 2. */
    OutputStream encrypt(OutputStream target) throws IOException {
        PGPEncryptedDataGenerator generator = new PGPEncryptedDataGenerator(
                new BcPGPDataEncryptorBuilder(SymmetricKeyAlgorithmTags.AES_256).setWithIntegrityPacket(true));
        generator.addMethod(new BcPublicKeyKeyEncryptionMethodGenerator(encryptionKey));
        try {
            return generator.open(target, new byte[PACKET_BYTES]);
        } catch (PGPException e) {
            throw new IOException("the recovery key " + id() + " cannot encrypt: " + e.getMessage(), e);
        }
    }
}
