package com.jitrace.launcher.backup;

import com.jitrace.launcher.home.SecretFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.bouncycastle.openpgp.PGPPublicKeyRing;
import org.bouncycastle.openpgp.operator.bc.BcKeyFingerprintCalculator;

/**
 * The recovery key's files in {@code keys/} of the data folder, which is in no backup. The private half is there only until the operator has shown
 * a copy of it.
 */
record RecoveryKeyStore(Path home) {
    /** Where the private half waits for the operator. */
    static final String PRIVATE_FILE = "keys/recovery-key.asc";

    Path privateFile() {
        return home.resolve(PRIVATE_FILE);
    }

    private Path publicFile() {
        return home.resolve("keys/recovery-key.pub");
    }

    /** The application reads this file too. */
    private Path confirmation() {
        return home.resolve("keys/recovery-key.confirmed");
    }

    boolean isConfirmed() {
        return Files.exists(confirmation());
    }

    /** The key to which backups are encrypted. The first call makes it. */
    RecoveryPublicKey current() throws IOException {
        synchronized (RecoveryKeyStore.class) {
            if (Files.exists(privateFile())) {
                return RecoveryKey.read(privateFile()).publicHalf();
            } else if (Files.notExists(publicFile())) {
                keepUntilConfirmed(RecoveryKey.generate());
            }
            return RecoveryPublicKey.of(
                    new PGPPublicKeyRing(Files.readAllBytes(publicFile()), new BcKeyFingerprintCalculator()));
        }
    }

    /** The private half is durable before anything is encrypted to it. */
    void keepUntilConfirmed(RecoveryKey key) throws IOException {
        Files.createDirectories(privateFile().resolveSibling(""));
        Files.deleteIfExists(confirmation());
        SecretFiles.replacePrivate(privateFile(), key.text().getBytes(StandardCharsets.US_ASCII));
        storePublicHalf(key);
    }

    /** Uses a key that the operator has, and keeps no private half. */
    void confirm(RecoveryKey key) throws IOException {
        Files.createDirectories(privateFile().resolveSibling(""));
        storePublicHalf(key);
        Files.deleteIfExists(privateFile());
        SecretFiles.replacePrivate(confirmation(), new byte[0]);
    }

    /** Saves the only copy of an unconfirmed key before another takes its place; returns its file. */
    Optional<Path> putAsideUnconfirmed(RecoveryKey successor) throws IOException {
        if (Files.notExists(privateFile())
                || current().id().equals(successor.publicHalf().id())) {
            return Optional.empty();
        }
        Path aside = privateFile().resolveSibling("recovery-key-" + current().id() + ".asc");
        SecretFiles.replacePrivate(aside, Files.readAllBytes(privateFile()));
        return Optional.of(aside);
    }

    private void storePublicHalf(RecoveryKey key) throws IOException {
        SecretFiles.replacePrivate(publicFile(), key.certificate());
    }
}
