package com.jitrace.app.restore;

import static com.jitrace.app.organisation.account.Scope.ALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.exchange.route.ManagingRoutes;
import com.jitrace.app.exchange.route.RouteForm;
import com.jitrace.app.exchange.route.SavingRoutes;
import com.jitrace.app.exchange.webhook.ManagingWebhooks;
import com.jitrace.app.exchange.webhook.WebhookForm;
import com.jitrace.app.goods.code.ExportingCodes;
import com.jitrace.app.goods.code.FetchingCodeExports;
import com.jitrace.app.governance.support.GrantingSupportAccess;
import com.jitrace.app.leaving.EndingOrganisation;
import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.HelpingWithPasswords;
import com.jitrace.app.organisation.account.Invitations;
import com.jitrace.app.organisation.account.KeyHolders;
import com.jitrace.app.organisation.account.KeyRequest;
import com.jitrace.app.organisation.account.ManagingKeys;
import com.jitrace.app.organisation.account.NotAllowed;
import com.jitrace.app.organisation.account.OwnAccount;
import com.jitrace.app.organisation.account.PasswordLinks;
import com.jitrace.app.organisation.account.ReadingSecurityLog;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.account.Team;
import com.jitrace.app.organisation.approval.TwoPersons;
import com.jitrace.app.organisation.signon.FakeProvider;
import com.jitrace.app.organisation.signon.IdentityProvider;
import com.jitrace.app.organisation.signon.ProviderFault;
import com.jitrace.app.organisation.signon.ProviderKind;
import com.jitrace.app.organisation.signon.SettingUpSignOn;
import com.jitrace.app.organisation.signon.SigningOn;
import com.jitrace.app.organisation.tenancy.OrganisationActivity;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.passport.grant.GrantingPassportAccess;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestPeople;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.app.text.Minute;
import com.jitrace.launcher.backup.AccessFile;
import com.jitrace.launcher.database.Installed;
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
    private final ManagingKeys keys = APPLICATION.the(ManagingKeys.class);
    private final Team team = APPLICATION.the(Team.class);

    @Test
    void keysAndPeopleWaitUntilTheirOwnAdministratorDecides() throws SQLException {
        SignedIn clerk = colleague("clerk", Role.CLERK);
        SignedIn leaver = colleague("leaver", Role.CLERK);
        String till = key(admin, "till");
        String leaked = key(admin, "leaked");
        String ofLeaver = key(leaver, "own");

        restore(false, Optional.empty());

        assertThat(List.of(till, leaked, ofLeaver)).noneMatch(AccessAfterRestoreIT::works);
        assertThat(List.of(clerk, leaver)).noneMatch(AccessAfterRestoreIT::signsIn);
        assertThat(asAdmin(keys::own)).extracting(ManagingKeys.Key::state).containsOnly(ManagingKeys.State.SUSPENDED);
        assertThat(TestPeople.news(admin)).contains("security.restored " + Minute.of(backup.toEpochMilli()));
        assertThat(asAdmin(reviewing::close)).isFalse();
        String leakedId = APPLICATION.the(KeyHolders.class).idOf(leaked).orElseThrow();
        assertThat(TestOrganisation.operator(APPLICATION).as(Role.OPERATOR, () -> reviewing.confirm(leakedId)))
                .isFalse();
        assertThatThrownBy(() -> APPLICATION.as(clerk, reviewing::confirmAll)).isInstanceOf(NotAllowed.class);

        assertThat(asAdmin(() -> reviewing.end(leakedId)
                        && reviewing.end(leaver.accountId())
                        && reviewing.confirmAll()
                        && reviewing.close()))
                .isTrue();

        assertThat(List.of(till, leaked, ofLeaver))
                .filteredOn(AccessAfterRestoreIT::works)
                .containsExactly(till);
        assertThat(List.of(clerk, leaver))
                .filteredOn(AccessAfterRestoreIT::signsIn)
                .containsExactly(clerk);
        assertThat(asAdmin(APPLICATION.the(ReadingRestores.class)::current))
                .singleElement()
                .matches(ReadingRestores.Restore::reviewed);
        assertThat(column("SELECT kind FROM security_event ORDER BY id"))
                .containsSubsequence("RESTORED", "RESTORE_ENDED", "RESTORE_CONFIRMED", "RESTORE_REVIEWED");
        assertThat(asAdmin(APPLICATION.the(ReadingSecurityLog.class)::check).whole())
                .isTrue();
    }

    @Test
    void connectionsWaitAndThoseThatWereOffStayOff() throws Exception {
        ManagingWebhooks webhooks = APPLICATION.the(ManagingWebhooks.class);
        GrantingPassportAccess grants = APPLICATION.the(GrantingPassportAccess.class);
        ManagingRoutes routes = APPLICATION.the(ManagingRoutes.class);
        SigningOn signOn = APPLICATION.the(SigningOn.class);
        try (TestReceiver receiver = new TestReceiver()) {
            WebhookForm form = new WebhookForm("ERP", receiver.url(), List.of(InstallationRestored.TYPE));
            asAdmin(() -> webhooks.add(form));
            asAdmin(() -> webhooks.switchOff(((ManagingWebhooks.Added) webhooks.add(form)).id()));
            asAdmin(() -> grants.grant("Customs", "AUTHORITY", "", 9));
            assertThat(asAdmin(() -> APPLICATION
                            .the(SavingRoutes.class)
                            .save("", new RouteForm("Events", "epcis-in", "FOLDER", "", 5, Map.of()))))
                    .isInstanceOf(SavingRoutes.Saved.class);
            assertThat(asAdmin(() -> APPLICATION
                            .the(SettingUpSignOn.class)
                            .connect(new IdentityProvider(
                                    ProviderKind.OTHER,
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
            assertThat(asAdmin(() -> grants.list("", 0))).isEmpty();
            assertThat(asAdmin(routes::all))
                    .singleElement()
                    .matches(route -> route.state().paused());
            assertThatThrownBy(() -> signOn.begin(brand.id(), "attempt")).isInstanceOf(ProviderFault.class);

            asAdmin(reviewing::confirmAll);

            APPLICATION.clock().move(OrganisationActivity.LOOK_EACH);
            APPLICATION.upkeep();
            APPLICATION.sendWebhooks();
            assertThat(receiver.take())
                    .singleElement()
                    .matches(call -> call.body().contains("\"backupAt\":" + backup.toEpochMilli()));
            assertThat(asAdmin(() -> grants.list("", 0))).hasSize(1);
            assertThat(asAdmin(routes::all)).noneMatch(route -> route.state().paused());
            assertThat(signOn.begin(brand.id(), "attempt")).hasParameter("state");
            asAdmin(() -> routes.delete(routes.all().getFirst().id()));
        }
    }

    @Test
    void linksEndAlsoWhenKeysAreKeptAndAnAnnouncedEndGetsItsTimeAgain() throws SQLException {
        EndingOrganisation ending = APPLICATION.the(EndingOrganisation.class);
        SignedIn clerk = colleague("clerk", Role.CLERK);
        String key = key(clerk, "till");
        String invitation = TestPeople.invite(admin, "invited@" + brand.id(), Role.CLERK);
        String password = ((HelpingWithPasswords.Link) asAdmin(
                        () -> APPLICATION.the(HelpingWithPasswords.class).helpColleague(clerk.accountId())))
                .token();
        String codes = linkToCodes();
        asAdmin(() -> APPLICATION.the(GrantingSupportAccess.class).grant(1));
        asAdmin(() -> ending.announce(brand.name()));
        long end = asAdmin(ending::readEnd);

        restore(true, Optional.empty());

        assertThat(works(key)).isTrue();
        assertThat(APPLICATION.the(Invitations.class).look(invitation)).isEmpty();
        assertThat(APPLICATION.the(PasswordLinks.class).login(password)).isEmpty();
        assertThat(asAdmin(() -> APPLICATION.the(FetchingCodeExports.class).fetch(codes)))
                .isEmpty();
        assertThat(databases.control(Sql.of(
                        "SELECT ends_at FROM support_grant WHERE organisation_id = ?",
                        brand.id().value())::texts))
                .isEmpty();
        assertThat(asAdmin(ending::readEnd)).isGreaterThan(end);
    }

    @Test
    void theAccessFileKeepsOutADismissedAdministratorAnOldPasswordAndARevokedKey(@TempDir Path folder)
            throws Exception {
        SignedIn dismissed = colleague("dismissed", Role.BRAND_ADMIN);
        SignedIn careful = colleague("careful", Role.BRAND_ADMIN);
        SignedIn same = colleague("same", Role.BRAND_ADMIN);
        String key = key(admin, "leaked");
        String factor = "INSERT INTO jitracecontrol.factor VALUES ('%s', '" + admin.accountId()
                + "', 'RECOVERY', '', '', 0, 0, 0)";
        run(List.of(factor.formatted("used"), factor.formatted("unused")));
        List<String> dump = dump(Installed.CONTROL, "account", "api_key", "factor");
        asAdmin(() -> team.disable(dismissed.accountId()));
        asAdmin(() -> keys.revokeOwn(keys.own().getFirst().id()));
        APPLICATION.as(
                careful,
                () -> APPLICATION
                        .the(OwnAccount.class)
                        .changePassword(TestPeople.PASSWORD, "a lamp beside seven rivers"));
        run(List.of("DELETE FROM jitracecontrol.factor WHERE id = 'used'"));

        assertThat(restoreWithAccessFile(dump, folder)).isEmpty();

        assertThat(List.of(dismissed, careful, same))
                .filteredOn(AccessAfterRestoreIT::signsIn)
                .containsExactly(same);
        assertThat(works(key)).isFalse();
        assertThat(databases.control(Sql.of("SELECT id FROM factor WHERE account_id = ?", admin.accountId())::texts))
                .containsExactly("unused");
    }

    @Test
    void anOperatorCanHelpAnOrganisationWhoseOnlyAdministratorIsYoungerThanTheBackup(@TempDir Path folder)
            throws Exception {
        SignedIn former = colleague("former", Role.BRAND_ADMIN);
        APPLICATION.as(former, () -> team.disable(admin.accountId()));
        List<String> dump = dump(Installed.CONTROL, "account");
        APPLICATION.as(brand.anotherPerson(Role.BRAND_ADMIN), () -> team.disable(former.accountId()));

        assertThat(restoreWithAccessFile(dump, folder))
                .singleElement()
                .asString()
                .contains("former@");

        assertThat(signsIn(former)).isFalse();
        HelpingWithPasswords.Link link = (HelpingWithPasswords.Link) TestOrganisation.operator(APPLICATION)
                .as(
                        Role.OPERATOR,
                        () -> APPLICATION.the(HelpingWithPasswords.class).helpLastAdministrator(brand.id()));
        APPLICATION.the(PasswordLinks.class).choose(link.token(), TestPeople.PASSWORD);
        assertThat(signsIn(former)).isTrue();
    }

    private List<String> restoreWithAccessFile(List<String> dump, Path folder) throws IOException, SQLException {
        List<String> warnings = new ArrayList<>();
        try (Connection control = APPLICATION.connectAsAdministrator()) {
            AccessFile file = AccessFile.in(folder, control);
            file.write(control, backup.plusSeconds(9));
            run(dump);
            assertThat(file.apply(control, backup.plusSeconds(10), warnings::add))
                    .as("older than the backup")
                    .isEmpty();
            assertThat(file.apply(control, backup, warnings::add)).isPresent();
        }
        restore(true, Optional.empty());
        return warnings;
    }

    private String linkToCodes() {
        FetchingCodeExports fetching = APPLICATION.the(FetchingCodeExports.class);
        String ref = brand.codes(brand.product("Listed"), 1);
        ExportingCodes.Asked asked = (ExportingCodes.Asked)
                asAdmin(() -> APPLICATION.the(ExportingCodes.class).askForAll(ref, "csv"));
        APPLICATION.as(
                brand.anotherPerson(Role.BRAND_ADMIN),
                () -> APPLICATION.the(TwoPersons.class).decide(asked.request().id(), true));
        APPLICATION.settle();
        return ((FetchingCodeExports.Linked) asAdmin(
                        () -> fetching.link(fetching.exports().getFirst().id())))
                .token();
    }

    private SignedIn colleague(String name, Role role) {
        return TestPeople.colleague(admin, name + "@" + brand.id(), role);
    }

    private String key(SignedIn of, String label) {
        return APPLICATION
                .as(of, () -> keys.create(new KeyRequest(label, Set.of(ALL), Duration.ofDays(9))))
                .orElseThrow();
    }

    private static boolean works(String key) {
        return APPLICATION.the(KeyHolders.class).holder(key).isPresent();
    }

    private static boolean signsIn(SignedIn who) {
        Accounts accounts = APPLICATION.the(Accounts.class);
        return accounts.signIn(accounts.login(who.accountId()), TestPeople.PASSWORD) instanceof Accounts.Welcome;
    }
}
