package com.jitrace.launcher.backup;

import com.jitrace.launcher.trouble.StartFailedException;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.openpgp.PGPEncryptedDataList;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPLiteralData;
import org.bouncycastle.openpgp.PGPPublicKeyEncryptedData;
import org.bouncycastle.openpgp.bc.BcPGPObjectFactory;
import org.bouncycastle.openpgp.operator.bc.BcPublicKeyDataDecryptorFactory;

/** Opens each {@link EncryptedFile} with the one of the operator's keys that fits. */
public record BackupDecryptor(List<RecoveryKey> keys) {
    private static final int BUFFER_BYTES = 1 << 16;

    public static BackupDecryptor of(List<Path> keyFiles) throws IOException {
        List<RecoveryKey> keys = new ArrayList<>();
        for (Path file : keyFiles) {
            keys.add(RecoveryKey.read(file));
        }
        return new BackupDecryptor(keys);
    }

    /** Reads the file twice, because its check comes last, and no changed statement may reach a database. */
    public InputStream open(Path file) throws IOException {
        RecoveryKey key = keyOf(file);
        try (InputStream in = buffered(file)) {
            PGPPublicKeyEncryptedData message = message(file, in);
            content(message, key).transferTo(OutputStream.nullOutputStream());
            if (!message.verify()) {
                throw new PGPException("its check sum is wrong");
            }
        } catch (IOException | PGPException | RuntimeException e) {
            throw new StartFailedException(
                    file + " is damaged or was changed (" + e.getMessage() + "): use another copy, or an earlier file",
                    e);
        }
        InputStream source = buffered(file);
        return new FilterInputStream(content(message(file, source), key)) {
            @Override
            public void close() throws IOException {
                source.close();
            }
        };
    }

    RecoveryKey keyOf(Path file) throws IOException {
        try (InputStream in = buffered(file)) {
            String id =
                    RecoveryPublicKey.idOf(message(file, in).getKeyIdentifier().getKeyId());
            return keys.stream()
                    .filter(key -> key.publicHalf().id().equals(id))
                    .findFirst()
                    .orElseThrow(
                            () -> new StartFailedException(
                                    file + " is encrypted to the recovery key " + id + ": add "
                                            + RestoreOptions.RECOVERY_KEY
                                            + " <file with that key>. A key that was never confirmed is in keys/recovery-key.asc of the old data folder"));
        }
    }

    private static InputStream buffered(Path file) throws IOException {
        return new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
    }

    private static PGPPublicKeyEncryptedData message(Path file, InputStream in) {
        String refusal = file + " is no backup of JiTrace";
        try {
            if (new BcPGPObjectFactory(in).nextObject() instanceof PGPEncryptedDataList list
                    && !list.isEmpty()
                    && list.get(0) instanceof PGPPublicKeyEncryptedData message) {
                return message;
            }
        } catch (IOException | RuntimeException e) {
            throw new StartFailedException(refusal, e);
        }
        throw new StartFailedException(refusal);
    }

    private static InputStream content(PGPPublicKeyEncryptedData message, RecoveryKey key) throws IOException {
        try {
            InputStream packets = message.getDataStream(new BcPublicKeyDataDecryptorFactory(key.encryptionKeyPair()));
            if (new BcPGPObjectFactory(packets).nextObject() instanceof PGPLiteralData literal) {
                return literal.getInputStream();
            }
            throw new IOException("it has no content");
        } catch (PGPException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
