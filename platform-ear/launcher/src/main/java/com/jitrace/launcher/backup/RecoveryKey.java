package com.jitrace.launcher.backup;

import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bouncycastle.bcpg.PublicKeyPacket;
import org.bouncycastle.bcpg.SymmetricKeyAlgorithmTags;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPKeyPair;
import org.bouncycastle.openpgp.api.OpenPGPKey;
import org.bouncycastle.openpgp.api.SignatureParameters;
import org.bouncycastle.openpgp.api.bc.BcOpenPGPApi;
import org.bouncycastle.openpgp.operator.PGPKeyPairGenerator;

/** A whole recovery key with its private half: an OpenPGP key of version 4 on Curve25519, which GnuPG 2.2 imports. */
public final class RecoveryKey {
    private static final int TEXT_BYTES_MAX = 1 << 16;

    private final OpenPGPKey key;
    private final RecoveryPublicKey publicHalf;
    private final PGPKeyPair encryptionKeyPair;

    private RecoveryKey(OpenPGPKey key) throws IOException, PGPException {
        this.key = key;
        this.publicHalf = RecoveryPublicKey.of(key.getPGPKeyRing());
        this.encryptionKeyPair = key.getSecretKey(publicHalf.encryptionKey().getKeyIdentifier())
                .unlock()
                .getKeyPair();
    }

    public static RecoveryKey generate() {
        try {
            return new RecoveryKey(new BcOpenPGPApi()
                    .generateKey(PublicKeyPacket.VERSION_4)
                    .withPrimaryKey(PGPKeyPairGenerator::generateLegacyEd25519KeyPair)
                    .addEncryptionSubkey(PGPKeyPairGenerator::generateLegacyX25519KeyPair)
                    .addUserId(
                            "JiTrace recovery key",
                            SignatureParameters.Callback.Util.modifyHashedSubpackets(preferences -> {
                                preferences.setPreferredSymmetricAlgorithms(
                                        false, new int[] {SymmetricKeyAlgorithmTags.AES_256});
                                return preferences;
                            }))
                    .build());
        } catch (IOException | PGPException e) {
            throw new IllegalStateException("no recovery key could be generated", e);
        }
    }

    static RecoveryKey read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(file.toString(), in);
        }
    }

    /** @param source names the input in a refusal */
    static RecoveryKey read(String source, InputStream in) throws IOException {
        byte[] text = in.readNBytes(TEXT_BYTES_MAX);
        try {
            return new RecoveryKey(new BcOpenPGPApi().readKeyOrCertificate().parseKey(text));
        } catch (IOException | PGPException | RuntimeException e) {
            throw new StartFailedException(
                    source + " is no recovery key. It must be the whole text of \"recovery-key show\", from"
                            + " -----BEGIN PGP PRIVATE KEY BLOCK----- on, saved as UTF-8 and without a passphrase",
                    e);
        }
    }

    public RecoveryPublicKey publicHalf() {
        return publicHalf;
    }

    PGPKeyPair encryptionKeyPair() {
        return encryptionKeyPair;
    }

    byte[] certificate() throws IOException {
        return key.toCertificate().getEncoded();
    }

    String text() throws IOException {
        return key.toAsciiArmoredString();
    }
}
