package com.jitrace.app.organisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SecretLinkServiceTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final OrganisationId BRAND =
            TestOrganisation.brand(APPLICATION, "Linked").id();

    private final SecretLinkService links = APPLICATION.the(SecretLinkService.class);
    private final String subject = UUID.randomUUID().toString();

    private record AcceptingHandler(SecretLinkPurpose purpose) implements SecretLinkHandler<SecretLink> {
        @Override
        public Optional<SecretLink> open(SecretLink link) {
            return Optional.of(link);
        }
    }

    @Test
    void aSecretOpensOnlyItsOwnPurpose() {
        String secret = issue(new NewSecretLink(SecretLinkPurpose.DRIVER, subject));

        assertThat(Stream.of(SecretLinkPurpose.values())
                        .filter(purpose -> open(purpose, secret).isPresent()))
                .containsExactly(SecretLinkPurpose.DRIVER);
        assertThat(open(SecretLinkPurpose.DRIVER, SecretTokens.sha256(secret))).isEmpty();
    }

    @Test
    void aLinkEndsWithItsTerm() {
        String secret = issue(new NewSecretLink(SecretLinkPurpose.DRIVER, subject).lasting(Duration.ofMinutes(1)));
        assertThat(open(SecretLinkPurpose.DRIVER, secret)).isPresent();

        APPLICATION.clock().move(Duration.ofMinutes(1));

        assertThat(open(SecretLinkPurpose.DRIVER, secret)).isEmpty();
    }

    @Test
    void ofTwoWhoHaveOpenedALinkForOneUseOnlyOneUsesIt() {
        String secret = issue(new NewSecretLink(SecretLinkPurpose.CODE_DOWNLOAD, subject));
        SecretLink link = open(SecretLinkPurpose.CODE_DOWNLOAD, secret).orElseThrow();

        assertThat(inTransaction(() -> links.use(link))).isTrue();
        assertThat(inTransaction(() -> links.use(link))).isFalse();
        assertThat(open(SecretLinkPurpose.CODE_DOWNLOAD, secret)).isEmpty();
    }

    @Test
    void aRestoreLeavesOnlyTheLinksThatNobodyCanWithdrawOrThatItSuspends() {
        Map<SecretLinkPurpose, String> secrets = Stream.of(SecretLinkPurpose.values())
                .collect(Collectors.toMap(purpose -> purpose, purpose -> issue(new NewSecretLink(purpose, subject))));

        inTransaction(() -> {
            links.endAfterRestore();
            return true;
        });

        assertThat(secrets.entrySet().stream().flatMap(one -> open(one.getKey(), one.getValue()).stream()))
                .extracting(SecretLink::purpose)
                .containsExactlyInAnyOrder(
                        SecretLinkPurpose.PROBLEM_REPORT,
                        SecretLinkPurpose.APPLICATION,
                        SecretLinkPurpose.PASSPORT_KEY);
    }

    private String issue(NewSecretLink link) {
        return inTransaction(() -> links.issue(link)).secret().reveal();
    }

    private Optional<SecretLink> open(SecretLinkPurpose purpose, String secret) {
        return links.openAt(BRAND, secret, new AcceptingHandler(purpose));
    }

    private static <T> T inTransaction(Supplier<T> work) {
        return APPLICATION.the(Databases.class).inTransaction(BRAND, work);
    }
}
