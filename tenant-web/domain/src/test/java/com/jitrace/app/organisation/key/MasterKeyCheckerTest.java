package com.jitrace.app.organisation.key;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.testing.TestApplication;
import java.security.SecureRandom;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class MasterKeyCheckerTest {
    private final TestApplication application = TestApplication.running();
    private final Databases databases = application.the(Databases.class);
    private final OrganisationDirectory organisationDirectory = application.the(OrganisationDirectory.class);

    @Test
    void aKeyFileOfAnotherInstallationIsFoundOut() {
        Organisation brand = organisationDirectory.register(Organisation.Kind.BRAND, "Keys of its own", null, "");
        databases.inTransaction(
                brand.id(),
                () -> application.the(Keyring.class).wrapBatchKey(brand.id(), new BatchRef("AAAAA"), new byte[32]));
        application.the(MasterKeyChecker.class).check();
        byte[] other = new byte[KeyEncryptionKey.BYTES];
        new SecureRandom().nextBytes(other);
        Keyring wrong = new Keyring(
                new KeyEncryptionKey(other),
                Clock.systemUTC(),
                new SecureRandom(),
                application.the(OrganisationKeyRepository.class));
        assertThatIllegalStateException()
                .isThrownBy(new MasterKeyChecker(databases, organisationDirectory, wrong)::check)
                .withMessageContaining("does not open; is JITRACE_KEK_FILE the file it was made with?");
    }
}
