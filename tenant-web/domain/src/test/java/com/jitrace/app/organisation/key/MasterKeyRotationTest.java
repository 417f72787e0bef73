package com.jitrace.app.organisation.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.governance.AdmissionService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.organisation.mail.MailWorker;
import com.jitrace.app.organisation.mail.SmtpServer;
import com.jitrace.app.organisation.signon.FakeProvider;
import com.jitrace.app.organisation.signon.IdentityProvider;
import com.jitrace.app.organisation.signon.IdentityProviderKind;
import com.jitrace.app.organisation.signon.SignOnSettingsService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.NewBrand;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.StartRefusedException;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.Language;
import com.jitrace.launcher.home.SecretFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The application's key is replaced by another and then put back, because all tests share it. */
@Tag("mysql")
class MasterKeyRotationTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private final Databases databases = APPLICATION.the(Databases.class);

    @TempDir
    private Path folder;

    @Test
    void anInterruptedReplacementIsFinishedByTheNextStartAndTheOldKeyThenOpensNothing() throws IOException {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Rekeyed");
        SignOnSettingsService signOnSettingsService = APPLICATION.the(SignOnSettingsService.class);
        brand.as(
                Role.BRAND_ADMIN,
                () -> signOnSettingsService.connect(new IdentityProvider(
                        IdentityProviderKind.OTHER,
                        APPLICATION.the(FakeProvider.class).issuer(),
                        "jitrace",
                        "secret",
                        "",
                        "",
                        Map.of(Role.CLERK, "staff"))));
        brand.as(
                Role.BRAND_ADMIN,
                () -> APPLICATION
                        .the(TeamService.class)
                        .invite(
                                "rekeyed@post.example",
                                "New",
                                Set.of(Role.CLERK),
                                MailRecipient.read("rekeyed@post.example", Language.ENGLISH)));
        byte[] own = APPLICATION.the(KeyEncryptionKey.class).bytes();
        Path key = Files.write(folder.resolve("kek"), own);
        Path previous = Files.copy(key, SecretFiles.previousOf(key));
        assertThatThrownBy(() -> start(key, brand)).hasMessageContaining("run bin/jitrace replace-key");

        SecretFiles.replaceKey(key);
        try {
            change(
                    "INSERT INTO provider_grant (account_id, sealed_token, vouched_at, asked_at) VALUES (?, 'damaged', 0, 0)",
                    brand);
            assertThatThrownBy(() -> start(key, brand))
                    .isInstanceOf(StartRefusedException.class)
                    .hasMessageContaining("of the table provider_grant");
            change("DELETE FROM provider_grant WHERE account_id = ?", brand);
            assertThat(previous).hasBinaryContent(own);

            start(key, brand);

            assertThat(previous).doesNotExist();
            assertThat(folder).isDirectoryContaining("glob:**/kek.retired-*");
            assertThatThrownBy(() -> databases.inTransaction(
                            brand.id(), () -> APPLICATION.the(Keyring.class).opens(brand.id())))
                    .hasMessageContaining("does not open");
            assertThatThrownBy(() -> brand.as(Role.BRAND_ADMIN, signOnSettingsService::present))
                    .hasMessageContaining("does not open");
        } finally {
            Files.move(key, previous, StandardCopyOption.REPLACE_EXISTING);
            start(Files.write(key, own), brand);
        }
        assertThat(brand.codes(brand.product("Signed"), 1)).isNotEmpty();
        APPLICATION.the(MailWorker.class).round();
        assertThat(APPLICATION.the(SmtpServer.class).to("rekeyed@post.example")).hasSize(1);
    }

    @Test
    void aBrandThatIsOnlyProposedIsNotLeftOut() {
        MasterKeyRotation masterKeyRotation = APPLICATION.the(MasterKeyRotation.class);
        TestOrganisation.brand(APPLICATION, "Admitted");
        List<OrganisationId> before = masterKeyRotation.organisationsWithKeys();
        long now = APPLICATION.clock().millis();
        // this operator has no key on the server, so the proposal stays open
        APPLICATION.as(
                TestOrganisation.operator(APPLICATION).anotherPerson(Role.OPERATOR),
                () -> APPLICATION
                        .the(AdmissionService.class)
                        .proposeBrand(
                                new NewBrand("Only proposed", "proposed.example", "4099771", "DNS", now),
                                new AdmissionService.First("", "", ""),
                                new AdmissionService.Grant(
                                        9, now + Duration.ofDays(9).toMillis())));

        assertThat(APPLICATION.the(OrganisationDirectory.class).named("Only proposed"))
                .isEmpty();
        assertThat(masterKeyRotation.organisationsWithKeys())
                .filteredOn(id -> !before.contains(id))
                .singleElement()
                .matches(id -> databases.inTransaction(
                        id, () -> APPLICATION.the(Keyring.class).opens(id)));
    }

    @Test
    void eachKindThatIsSealedAndStoredHasItsColumn() throws IOException {
        Set<String> kinds = new HashSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String source = Files.readString(file);
                Pattern.compile("(?:sealing|secretSealer)\\s*\\.seal\\(\\s*([^,]+),")
                        .matcher(source)
                        .results()
                        .forEach(call -> kinds.add(Pattern.compile(" " + call.group(1) + " = \"(.*?)\"")
                                .matcher(source)
                                .results()
                                .findFirst()
                                .orElseThrow()
                                .group(1)));
            }
        }
        assertThat(kinds)
                .filteredOn(kind -> !kind.equals("passkey challenge"))
                .hasSameElementsAs(
                        EncryptedColumn.ALL.stream().map(EncryptedColumn::kind).toList());
    }

    private void start(Path file, TestOrganisation brand) throws IOException {
        KeyEncryptionKey key = new KeyEncryptionKey(Files.readAllBytes(file));
        APPLICATION.clock().move(Duration.ofSeconds(1));
        new MasterKeyRotation(
                        databases,
                        new Keyring(
                                key,
                                APPLICATION.clock(),
                                new SecureRandom(),
                                APPLICATION.the(OrganisationKeyRepository.class)),
                        new SecretSealer(key, new SecureRandom()),
                        APPLICATION.clock(),
                        APPLICATION.the(MasterKeyUsageRepository.class))
                .finish(file, () -> List.of(brand.id()));
    }

    private void change(String sql, TestOrganisation brand) {
        Sql change = Sql.of(sql, brand.person(Role.BRAND_ADMIN).accountId());
        TestSessions.inControlTransaction(session -> {
            change.execute(session);
            return true;
        });
    }
}
