package com.jitrace.app.organisation.key;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.testing.TestApplication;
import java.security.SecureRandom;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class CheckingKeysTest {
    private final TestApplication application = TestApplication.running();
    private final Databases databases = application.the(Databases.class);
    private final Organisations organisations = application.the(Organisations.class);

    @Test
    void aKeyFileOfAnotherInstallationIsFoundOut() {
        Organisation brand = organisations.register(Organisation.Kind.BRAND, "Keys of its own", null, "");
        databases.inTransaction(
                brand.id(), () -> application.the(Keyring.class).wrapBatchKey(brand.id(), "AAAAA", new byte[32]));
        application.the(CheckingKeys.class).check();
        byte[] other = new byte[KeyEncryptionKey.BYTES];
        new SecureRandom().nextBytes(other);
        Keyring wrong = new Keyring(
                new KeyEncryptionKey(other),
                Clock.systemUTC(),
                new SecureRandom(),
                application.the(KeyRepository.class));
        assertThatIllegalStateException()
                .isThrownBy(new CheckingKeys(databases, organisations, wrong)::check)
                .withMessageContaining("does not open; is JITRACE_KEK_FILE the file it was made with?");
    }
}
