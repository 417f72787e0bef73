package com.jitrace.app.restore;

import static com.jitrace.app.organisation.account.ApiKeyScope.ALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.exchange.route.IntegrationRouteControlService;
import com.jitrace.app.exchange.route.IntegrationRouteForm;
import com.jitrace.app.exchange.route.IntegrationRouteService;
import com.jitrace.app.exchange.webhook.WebhookForm;
import com.jitrace.app.exchange.webhook.WebhookService;
import com.jitrace.app.goods.code.CodeDownloadService;
import com.jitrace.app.goods.code.CodeExportService;
import com.jitrace.app.governance.support.SupportGrantService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.leaving.OrganisationClosureService;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.ApiKeyAuthenticator;
import com.jitrace.app.organisation.account.ApiKeyService;
import com.jitrace.app.organisation.account.ApiKeySettings;
import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.organisation.account.OwnPasswordService;
import com.jitrace.app.organisation.account.PasswordLinkService;
import com.jitrace.app.organisation.account.PasswordResetService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityLogService;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.signon.FakeProvider;
import com.jitrace.app.organisation.signon.IdentityProvider;
import com.jitrace.app.organisation.signon.IdentityProviderException;
import com.jitrace.app.organisation.signon.IdentityProviderKind;
import com.jitrace.app.organisation.signon.SignOnService;
import com.jitrace.app.organisation.signon.SignOnSettingsService;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.UnfinishedWorkTracker;
import com.jitrace.app.passport.grant.PassportAccessKeyService;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestPeople;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.MinuteFormat;
import com.jitrace.launcher.backup.AccessFile;
import com.jitrace.launcher.backup.AdministratorPasswordReset;
import com.jitrace.launcher.database.InstalledDatabaseState;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore brings back no access that was ended after the backup. */
class AccessAfterRestoreIT extends RestoreFixture {
    private final ApiKeyService apiKeyService = APPLICATION.the(ApiKeyService.class);
    private final TeamService teamService = APPLICATION.the(TeamService.class);

    @Test
    void keysAndPeopleWaitUntilTheirOwnAdministratorDecides() throws SQLException {
        SignedInUser clerk = colleague("clerk", Role.CLERK);
        SignedInUser leaver = colleague("leaver", Role.CLERK);
        String till = key(admin, "till");
        String leaked = key(admin, "leaked");
        String ofLeaver = key(leaver, "own");

        restore(false, Optional.empty());

        assertThat(List.of(till, leaked, ofLeaver)).noneMatch(AccessAfterRestoreIT::works);
        assertThat(List.of(clerk, leaver)).noneMatch(AccessAfterRestoreIT::signsIn);
        assertThat(asAdmin(apiKeyService::own))
                .extracting(ApiKeyService.Key::state)
                .containsOnly(ApiKeyService.State.SUSPENDED);
        assertThat(TestPeople.news(admin)).contains("security.restored " + MinuteFormat.of(backup.toEpochMilli()));
        assertThat(asAdmin(restoreReviewService::close)).isFalse();
        String leakedId =
                APPLICATION.the(ApiKeyAuthenticator.class).idOf(leaked).orElseThrow();
        assertThat(TestOrganisation.operator(APPLICATION)
                        .as(Role.OPERATOR, () -> restoreReviewService.confirm(leakedId)))
                .isFalse();
        assertThatThrownBy(() -> APPLICATION.as(clerk, restoreReviewService::confirmAll))
                .isInstanceOf(AccessDeniedException.class);

        assertThat(asAdmin(() -> restoreReviewService.end(leakedId)
                        && restoreReviewService.end(leaver.accountId())
                        && restoreReviewService.confirmAll()
                        && restoreReviewService.close()))
                .isTrue();

        assertThat(List.of(till, leaked, ofLeaver))
                .filteredOn(AccessAfterRestoreIT::works)
                .containsExactly(till);
        assertThat(List.of(clerk, leaver))
                .filteredOn(AccessAfterRestoreIT::signsIn)
                .containsExactly(clerk);
        assertThat(asAdmin(APPLICATION.the(RestoreNoticeService.class)::current))
                .singleElement()
                .matches(RestoreNoticeService.Restore::reviewed);
        assertThat(column("SELECT kind FROM security_event ORDER BY id"))
                .containsSubsequence("RESTORED", "RESTORE_ENDED", "RESTORE_CONFIRMED", "RESTORE_REVIEWED");
        assertThat(asAdmin(APPLICATION.the(SecurityLogService.class)::check).whole())
                .isTrue();
    }

    @Test
    void withoutAnAccessFileAdministratorsNeedAPasswordLink() throws Exception {
        SignedInUser first = colleague("first", Role.BRAND_ADMIN);
        APPLICATION.clock().move(Duration.ofSeconds(1));
        SignedInUser dismissed = colleague("dismissed", Role.BRAND_ADMIN);
        APPLICATION.as(first, () -> teamService.disable(admin.accountId()));
        List<String> ofOtherTests = dump(InstalledDatabaseState.CONTROL, "account", "factor", "mailbox");
        try (Connection control = APPLICATION.connectAsAdministrator()) {
            AdministratorPasswordReset.run(control, APPLICATION.clock().instant(), line -> {});
            restore(false, Optional.empty());

            assertThat(List.of(first, dismissed)).noneMatch(AccessAfterRestoreIT::signsIn);
            assertThat(TestOrganisation.operator(APPLICATION)
                            .as(Role.OPERATOR, APPLICATION.the(PasswordResetService.class)::lastAdministrators))
                    .containsEntry(brand.id().value(), "first@" + brand.id());
            assertThat(APPLICATION.as(first, restoreReviewService::suspended))
                    .extracting(SuspendedAccess::id)
                    .contains(dismissed.accountId());
        } finally {
            run(ofOtherTests);
        }
    }

    @Test
    void connectionsWaitAndThoseThatWereOffStayOff() throws Exception {
        WebhookService webhookService = APPLICATION.the(WebhookService.class);
        PassportAccessKeyService passportAccessKeyService = APPLICATION.the(PassportAccessKeyService.class);
        IntegrationRouteControlService integrationRouteControlService =
                APPLICATION.the(IntegrationRouteControlService.class);
        SignOnService signOnService = APPLICATION.the(SignOnService.class);
        try (TestReceiver receiver = new TestReceiver()) {
            WebhookForm form = new WebhookForm("ERP", receiver.url(), List.of(InstallationRestoredEvent.TYPE));
            asAdmin(() -> webhookService.add(form));
            asAdmin(() -> webhookService.switchOff(((WebhookService.Added) webhookService.add(form)).id()));
            asAdmin(() -> passportAccessKeyService.grant("Customs", "AUTHORITY", "", 9));
            assertThat(asAdmin(() -> APPLICATION
                            .the(IntegrationRouteService.class)
                            .save("", new IntegrationRouteForm("Events", "epcis-in", "FOLDER", "", 5, Map.of()))))
                    .isInstanceOf(IntegrationRouteService.Saved.class);
            assertThat(asAdmin(() -> APPLICATION
                            .the(SignOnSettingsService.class)
                            .connect(new IdentityProvider(
                                    IdentityProviderKind.OTHER,
                                    APPLICATION.the(FakeProvider.class).issuer(),
                                    "jitrace",
                                    "secret",
                                    "",
                                    "",
                                    Map.of(Role.CLERK, "staff")))))
                    .isEmpty();

            restore(false, Optional.empty());

            APPLICATION.sendWebhooks();
            assertThat(receiver.take()).isEmpty();
            assertThat(asAdmin(() -> passportAccessKeyService.list("", 0))).isEmpty();
            assertThat(asAdmin(integrationRouteControlService::all))
                    .singleElement()
                    .matches(route -> route.state().paused());
            assertThatThrownBy(() -> signOnService.begin(brand.id(), "attempt"))
                    .isInstanceOf(IdentityProviderException.class);

            asAdmin(restoreReviewService::confirmAll);

            APPLICATION.clock().move(UnfinishedWorkTracker.LOOK_EACH);
            APPLICATION.upkeep();
            APPLICATION.sendWebhooks();
            assertThat(receiver.take())
                    .singleElement()
                    .matches(call -> call.body().contains("\"backupAt\":" + backup.toEpochMilli()));
            assertThat(asAdmin(() -> passportAccessKeyService.list("", 0))).hasSize(1);
            assertThat(asAdmin(integrationRouteControlService::all))
                    .noneMatch(route -> route.state().paused());
            assertThat(signOnService.begin(brand.id(), "attempt")).hasParameter("state");
            asAdmin(() -> integrationRouteControlService.delete(
                    integrationRouteControlService.all().getFirst().id()));
        }
    }

    @Test
    void linksEndAlsoWhenKeysAreKeptAndAnAnnouncedEndGetsItsTimeAgain() throws SQLException {
        OrganisationClosureService organisationClosureService = APPLICATION.the(OrganisationClosureService.class);
        SignedInUser clerk = colleague("clerk", Role.CLERK);
        String key = key(clerk, "till");
        String invitation = TestPeople.invite(admin, "invited@" + brand.id(), Role.CLERK);
        String password = ((PasswordResetService.Link) TestPeople.inNewSession(
                        admin, () -> APPLICATION.the(PasswordResetService.class).helpColleague(clerk.accountId())))
                .token();
        String codes = linkToCodes();
        asAdmin(() -> APPLICATION.the(SupportGrantService.class).grant(1));
        asAdmin(() -> organisationClosureService.announce(brand.name()));
        long end = asAdmin(organisationClosureService::readEnd);

        restore(true, Optional.empty());

        assertThat(works(key)).isTrue();
        assertThat(APPLICATION.the(InvitationService.class).look(invitation)).isEmpty();
        assertThat(APPLICATION.the(PasswordLinkService.class).login(password)).isEmpty();
        assertThat(asAdmin(() -> APPLICATION.the(CodeDownloadService.class).fetch(codes)))
                .isEmpty();
        assertThat(TestSessions.inControlTransaction(Sql.of(
                        "SELECT ends_at FROM support_grant WHERE organisation_id = ?",
                        brand.id().value())::texts))
                .isEmpty();
        assertThat(asAdmin(organisationClosureService::readEnd)).isGreaterThan(end);
    }

    @Test
    void theAccessFileKeepsOutADismissedAdministratorAnOldPasswordAndARevokedKey(@TempDir Path folder)
            throws Exception {
        SignedInUser dismissed = colleague("dismissed", Role.BRAND_ADMIN);
        SignedInUser careful = colleague("careful", Role.BRAND_ADMIN);
        SignedInUser same = colleague("same", Role.BRAND_ADMIN);
        String key = key(admin, "leaked");
        String factor = "INSERT INTO jitracecontrol.factor VALUES ('%s', '" + admin.accountId()
                + "', 'RECOVERY', '', '', 0, 0, 0)";
        run(List.of(factor.formatted("used"), factor.formatted("unused")));
        List<String> dump = dump(InstalledDatabaseState.CONTROL, "account", "api_key", "factor");
        asAdmin(() -> teamService.disable(dismissed.accountId()));
        asAdmin(() -> apiKeyService.revokeOwn(apiKeyService.own().getFirst().id()));
        APPLICATION.as(
                careful,
                () -> APPLICATION
                        .the(OwnPasswordService.class)
                        .changePassword(TestPeople.PASSWORD, "a lamp beside seven rivers"));
        run(List.of("DELETE FROM jitracecontrol.factor WHERE id = 'used'"));

        assertThat(restoreWithAccessFile(dump, folder)).isEmpty();

        assertThat(List.of(dismissed, careful, same))
                .filteredOn(AccessAfterRestoreIT::signsIn)
                .containsExactly(same);
        assertThat(works(key)).isFalse();
        assertThat(TestSessions.inControlTransaction(
                        Sql.of("SELECT id FROM factor WHERE account_id = ?", admin.accountId())::texts))
                .containsExactly("unused");
    }

    @Test
    void anOperatorCanHelpAnOrganisationWhoseOnlyAdministratorIsYoungerThanTheBackup(@TempDir Path folder)
            throws Exception {
        SignedInUser former = colleague("former", Role.BRAND_ADMIN);
        APPLICATION.as(former, () -> teamService.disable(admin.accountId()));
        List<String> dump = dump(InstalledDatabaseState.CONTROL, "account");
        APPLICATION.as(brand.anotherPerson(Role.BRAND_ADMIN), () -> teamService.disable(former.accountId()));

        assertThat(restoreWithAccessFile(dump, folder))
                .singleElement()
                .asString()
                .contains("former@");

        assertThat(signsIn(former)).isFalse();
        PasswordResetService.Link link = (PasswordResetService.Link) TestPeople.inNewSession(
                TestOrganisation.operator(APPLICATION).person(Role.OPERATOR),
                () -> APPLICATION.the(PasswordResetService.class).helpLastAdministrator(brand.id()));
        APPLICATION.the(PasswordLinkService.class).choose(link.token(), TestPeople.PASSWORD);
        assertThat(signsIn(former)).isTrue();
    }

    private List<String> restoreWithAccessFile(List<String> dump, Path folder) throws IOException, SQLException {
        List<String> warnings = new ArrayList<>();
        AccessFile file = writeAccessFile(folder);
        run(dump);
        restore(marker(true, Optional.empty(), Optional.empty()), Optional.of(file), warnings::add);
        warnings.removeIf(line -> !line.startsWith("WARNING"));
        return warnings;
    }

    private String linkToCodes() {
        CodeDownloadService codeDownloadService = APPLICATION.the(CodeDownloadService.class);
        String ref = brand.codes(brand.product("Listed"), 1);
        CodeExportService.Asked asked = (CodeExportService.Asked)
                asAdmin(() -> APPLICATION.the(CodeExportService.class).askForAll(new BatchRef(ref), "csv"));
        APPLICATION.as(
                brand.anotherPerson(Role.BRAND_ADMIN),
                () -> APPLICATION
                        .the(ApprovalService.class)
                        .decide(asked.request().id(), true));
        APPLICATION.settle();
        return ((CodeDownloadService.Linked) asAdmin(() -> codeDownloadService.link(
                        codeDownloadService.exports().getFirst().id())))
                .token();
    }

    private SignedInUser colleague(String name, Role role) {
        return TestPeople.colleague(admin, name + "@" + brand.id(), role);
    }

    private String key(SignedInUser of, String label) {
        return APPLICATION
                .as(of, () -> apiKeyService.create(new ApiKeySettings(label, Set.of(ALL), Duration.ofDays(9))))
                .orElseThrow();
    }

    private static boolean works(String key) {
        return APPLICATION.the(ApiKeyAuthenticator.class).holder(key).isPresent();
    }

    private static boolean signsIn(SignedInUser who) {
        AccountService accountService = APPLICATION.the(AccountService.class);
        return accountService.signIn(accountService.login(who.accountId()), TestPeople.PASSWORD)
                instanceof AccountService.Welcome;
    }
}
