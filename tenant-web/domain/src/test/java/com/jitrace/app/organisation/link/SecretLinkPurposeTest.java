package com.jitrace.app.organisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SecretLinkPurposeTest {
    /** A download's secret opens nothing without its reader's session or key, and a passport's key is typed. */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"CODE_DOWNLOAD", "PASSPORT_KEY"})
    void theSecretIsInNoRequestLine(SecretLinkPurpose purpose) {
        assertThat(URI.create(purpose.address("planted")).getFragment())
                .as(purpose.address("planted"))
                .endsWith("planted");
    }
}
