package com.jitrace.app.organisation.key;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.StartRefusedException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Encrypts everything anew after the key-encryption key was replaced, before any work begins. The previous key's file keeps its name until the end,
 * so a start after a crash repeats this.
 */
@ApplicationScoped
public class MasterKeyRotation {
    private static final Logger LOG = Logger.getLogger(MasterKeyRotation.class.getName());
    private static final DateTimeFormatter RETIRED =
            DateTimeFormatter.ofPattern("'.retired-'yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    private final Databases databases;
    private final Keyring keyring;
    private final SecretSealer secretSealer;
    private final Clock clock;
    private final MasterKeyUsageRepository masterKeyUsageRepository;

    @Inject
    MasterKeyRotation(
            Databases databases,
            Keyring keyring,
            SecretSealer secretSealer,
            Clock clock,
            MasterKeyUsageRepository masterKeyUsageRepository) {
        this.databases = databases;
        this.keyring = keyring;
        this.secretSealer = secretSealer;
        this.clock = clock;
        this.masterKeyUsageRepository = masterKeyUsageRepository;
    }

    /** Does nothing unless there is a file with the key's name and {@code .previous}. Throws {@link StartRefusedException} if it cannot finish. */
    public void finish(Path keyFile) {
        finish(keyFile, this::organisationsWithKeys);
    }

    void finish(Path keyFile, Supplier<List<OrganisationId>> organisations) {
        Path previous = Path.of(keyFile + ".previous");
        if (Files.notExists(previous)) {
            return;
        }
        try {
            if (Files.mismatch(keyFile, previous) < 0) {
                throw new IOException("both files hold the same key, so run bin/jitrace replace-key");
            }
            encryptAnew(new KeyEncryptionKey(Files.readAllBytes(previous)), organisations.get());
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.SEVERE, "the key-encryption key could not be replaced", e);
            throw new StartRefusedException("The key's replacement is not finished. Keep " + keyFile + " and "
                    + previous + ", and start again when this is mended: " + e.getMessage());
        }
        retire(previous, Path.of(keyFile + RETIRED.format(clock.instant())));
    }

    List<OrganisationId> organisationsWithKeys() {
        return Stream.concat(
                        databases.readOnlyControl(masterKeyUsageRepository::organisations).stream(),
                        databases.readOnlyControl(masterKeyUsageRepository::proposedBrands).stream())
                .distinct()
                .map(OrganisationId::new)
                .toList();
    }

    private void encryptAnew(KeyEncryptionKey previous, List<OrganisationId> organisations) {
        for (int i = 0; i < organisations.size(); i++) {
            LOG.info("replacing the key: organisation " + (i + 1) + " of " + organisations.size());
            OrganisationId organisation = organisations.get(i);
            databases.inTransaction(organisation, () -> {
                keyring.rewrap(organisation, previous);
                return true;
            });
        }
        for (EncryptedColumn column : EncryptedColumn.ALL) {
            Optional<String> reached = Optional.of("");
            while (reached.isPresent()) {
                String after = reached.get();
                reached = databases.inControlTransaction(
                        () -> masterKeyUsageRepository.resealAfter(column, after, secretSealer, previous));
            }
        }
    }

    /** It is not deleted, because earlier backups without keys need it. */
    private static void retire(Path previous, Path retired) {
        try {
            Files.move(previous, retired);
            LOG.log(Level.INFO, "the key-encryption key was replaced; only earlier backups need {0}", retired);
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "the key-encryption key was replaced, but " + previous
                            + " could not be renamed: move it to a safe place",
                    e);
        }
    }
}
