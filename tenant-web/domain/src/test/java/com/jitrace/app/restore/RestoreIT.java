package com.jitrace.app.restore;

import static com.jitrace.app.organisation.account.Scope.ALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.consumer.availability.AnsweringScans;
import com.jitrace.app.consumer.message.SubscribingOwners;
import com.jitrace.app.consumer.ownership.OwnerScenes;
import com.jitrace.app.consumer.ownership.TestOwner;
import com.jitrace.app.consumer.push.PushIdentity;
import com.jitrace.app.consumer.push.TestPushService;
import com.jitrace.app.consumer.scananalysis.Visit;
import com.jitrace.app.consumer.verification.State;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.Verifying;
import com.jitrace.app.consumer.verification.Wording;
import com.jitrace.app.exchange.route.ManagingRoutes;
import com.jitrace.app.exchange.route.RouteForm;
import com.jitrace.app.exchange.route.SavingRoutes;
import com.jitrace.app.exchange.webhook.ManagingWebhooks;
import com.jitrace.app.exchange.webhook.WebhookForm;
import com.jitrace.app.goods.code.ExportingCodes;
import com.jitrace.app.goods.code.FetchingCodeExports;
import com.jitrace.app.goods.code.HiddenCodes;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.NameLot;
import com.jitrace.app.goods.movement.command.ReleaseGoods;
import com.jitrace.app.goods.movement.command.SellGoods;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.governance.Authorising;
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
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.event.EventLog;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.signon.FakeProvider;
import com.jitrace.app.organisation.signon.IdentityProvider;
import com.jitrace.app.organisation.signon.ProviderFault;
import com.jitrace.app.organisation.signon.ProviderKind;
import com.jitrace.app.organisation.signon.SettingUpSignOn;
import com.jitrace.app.organisation.signon.SigningOn;
import com.jitrace.app.organisation.tenancy.AdministratorLogin;
import com.jitrace.app.organisation.tenancy.DatabaseServers;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationActivity;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.StartRefused;
import com.jitrace.app.passport.grant.GrantingPassportAccess;
import com.jitrace.app.sync.readmodel.Owner;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChain;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestPeople;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Minute;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.cli.EntrySummary;
import com.jitrace.chain.entry.Act;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Lift;
import com.jitrace.chain.entry.OwnersWord;
import com.jitrace.chain.entry.Ranges;
import com.jitrace.chain.entry.Recall;
import com.jitrace.chain.entry.Receive;
import com.jitrace.chain.entry.Revoke;
import com.jitrace.chain.entry.Scope;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.SignedBatch;
import com.jitrace.launcher.backup.AccessFile;
import com.jitrace.launcher.backup.RestoreMark;
import com.jitrace.launcher.database.Installed;
import com.jitrace.launcher.database.Queries;
import com.jitrace.launcher.database.SqlDump;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first start after a restore, with the launcher's own mark and access file. It is run for this class's organisations only. */
@Tag("mysql")
class RestoreIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private final TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Restored");
    private final SignedIn admin = brand.person(Role.BRAND_ADMIN);
    private final Databases databases = APPLICATION.the(Databases.class);
    private final ReviewingRestore reviewing = APPLICATION.the(ReviewingRestore.class);
    private final ManagingKeys keys = APPLICATION.the(ManagingKeys.class);
    private final Team team = APPLICATION.the(Team.class);
    private final AnsweringScans scans = APPLICATION.the(AnsweringScans.class);
    private final Instant backup = APPLICATION.clock().instant();

    @Test
    void keysAndPeopleWaitUntilTheirOwnAdministratorDecides() throws SQLException {
        SignedIn clerk = colleague("clerk", Role.CLERK);
        SignedIn leaver = colleague("leaver", Role.CLERK);
        String till = key(admin, "till");
        String leaked = key(admin, "leaked");
        String ofLeaver = key(leaver, "own");

        restore(false, Optional.empty());

        assertThat(List.of(till, leaked, ofLeaver)).noneMatch(RestoreIT::works);
        assertThat(List.of(clerk, leaver)).noneMatch(RestoreIT::signsIn);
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

        assertThat(List.of(till, leaked, ofLeaver)).filteredOn(RestoreIT::works).containsExactly(till);
        assertThat(List.of(clerk, leaver)).filteredOn(RestoreIT::signsIn).containsExactly(clerk);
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
    void noNameOfAnOutgoingFileIsUsedTwice() throws Exception {
        ManagingRoutes routes = APPLICATION.the(ManagingRoutes.class);
        asAdmin(() -> APPLICATION
                .the(SavingRoutes.class)
                .save(
                        "",
                        new RouteForm(
                                "Stock", "tables-out", "FOLDER", "", 5, Map.of("table", "stock", "format", "csv"))));
        String route = asAdmin(routes::all).getFirst().id();
        brand.codes(brand.product("In stock"), 2);
        List<String> dump = dump(database(brand.id()), "route");
        for (int round = 0; round < 2; round++) {
            APPLICATION.the(WorkRunner.class).wake(WorkKind.ROUTES, brand.id());
            while (APPLICATION.takeTurn(WorkKind.ROUTES)) {
                APPLICATION.deliverEvents();
            }
            run(dump);
            restore(true, Optional.empty());
        }

        assertThat(column("SELECT DISTINCT name FROM route_receipt")).hasSize(2);
        asAdmin(() -> routes.delete(route));
    }

    @Test
    void noNumberIsGivenTwiceWhenOneBackupIsRestoredTwice() throws Exception {
        EventLog events = APPLICATION.the(EventLog.class);
        List<String> dump = dump(database(brand.id()), "outbox", "domain_event", "event_counter");
        List<String> given = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            brand.product("Lost " + round);
            given.addAll(column("SELECT MAX(id) FROM outbox"));
            long cursor = events.lastNumber(brand.id());
            run(dump);
            restore(true, Optional.empty());
            assertThat(events.after(brand.id(), cursor, Set.of(), 9))
                    .extracting(StoredEvent::type)
                    .containsExactly(InstallationRestored.TYPE);
        }
        assertThat(given).doesNotHaveDuplicates();
    }

    @Test
    void recallsAndRevocationsOfANewerChainAreRecordedAgainOnceThoughTheStartIsInterrupted() throws SQLException {
        String product = brand.product("Brut");
        String ref = brand.codes(product, 2);
        TestOrganisation shop = TestOrganisation.partner(APPLICATION, "Dismissed", brand);
        Authorising authorising = APPLICATION.the(Authorising.class);
        long now = APPLICATION.clock().millis();
        asAdmin(() -> authorising.authorise(
                shop.party(brand),
                new Authorising.Scope(
                        Set.of(Act.SELL),
                        Set.of("*"),
                        Set.of("*"),
                        now,
                        now + Duration.ofDays(9).toMillis())));
        APPLICATION.settle();
        Scope first = new Scope.OfItems(List.of(new BatchItems(ref, Ranges.of(0, 0))));
        EntrySummary newer = new EntrySummary();
        newer.add(block(
                brand.party(brand),
                recall(first),
                recall(new Scope.OfProduct(product)),
                new Lift(new Scope.OfProduct(product), Optional.empty(), Optional.empty()),
                recall(new Scope.OfLot("b".repeat(32))),
                new Revoke(asAdmin(authorising::all).getFirst().id())));
        Statement receipt = new Receive(Goods.items(ref, Ranges.of(1, 1)), Details.none());
        newer.add(block(shop.party(brand), receipt, receipt));
        newer.add(block("c".repeat(32), receipt));

        OrganisationId unreachable = OrganisationId.random(new SecureRandom());
        run(List.of(
                "INSERT INTO jitracecontrol.placement (organisation_id, server) VALUES ('" + unreachable + "', 9)"));
        assertThatThrownBy(() -> restore(false, Optional.of(newer.lines()), unreachable))
                .isInstanceOf(StartRefused.class);
        run(List.of("DELETE FROM jitracecontrol.placement WHERE server = 9"));
        APPLICATION.the(FinishingRestore.class).finish(List.of(brand.id(), shop.id()));
        APPLICATION.settle();

        assertThat(recallOf(ref, 0))
                .hasValueSatisfying(recall -> assertThat(recall.translations()).containsKey(Language.CHINESE.tag()));
        assertThat(recallOf(ref, 1)).isEmpty();
        assertThat(asAdmin(authorising::all))
                .noneMatch(one -> one.lasts(APPLICATION.clock().millis()));
        assertThat(asAdmin(reviewing::lost))
                .extracting(one -> one.state() + " " + one.entries() + " " + one.type() + " " + one.subject())
                .containsExactly(
                        "REFUSED 1 recall " + "b".repeat(32),
                        "REPEATED 1 recall " + ref + " 1",
                        "REPEATED 1 revoke " + shop.name(),
                        "MISSING 1 recall Brut",
                        "MISSING 1 lift Brut",
                        "MISSING 2 receive " + shop.name());
        assertThat(shop.as(Role.DISTRIBUTOR, reviewing::lost))
                .extracting(LostRecord::type)
                .containsExactly("receive");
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
                .filteredOn(RestoreIT::signsIn)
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

    @Test
    void codesSalesOwnersAndTheftsOfANewerChainStand() throws Exception {
        String product = brand.product("Known");
        TestChannel known = released(product);
        TestOwner seller = OwnerScenes.registers(known.code(0));
        TestOwner robbed = OwnerScenes.registers(known.code(1));
        // accepted, and not signed yet
        sell(known, 2);
        ChainGateway chain = APPLICATION.the(ChainGateway.class);
        long height = chain.head().height();
        Instant moment = APPLICATION.clock().instant();
        List<String> dump = dumpOfRows();

        TestChannel younger = released(brand.product("Younger"));
        String label = younger.code(0);
        String hidden = HiddenCodes.of(TestCodes.of(younger.ref()).item(0));
        sell(younger, 0);
        TestOwner buyer = seller.another();
        seller.presentTo(buyer);
        TestOwner.done(robbed.say(OwnersWord.Kind.STOLEN));
        APPLICATION.settleAndPublish();

        run(dump);
        APPLICATION.forgetCaches();
        APPLICATION.clock().move(Duration.ofSeconds(2));
        try (Connection control = APPLICATION.connectAsAdministrator()) {
            new RestoreMark(
                            moment,
                            APPLICATION.clock().instant(),
                            true,
                            Optional.of(List.of()),
                            Optional.of(new RestoreMark.AdoptedBlocks(
                                    height, chain.head().height())))
                    .store(control);
        }
        APPLICATION.the(FinishingRestore.class).finish(List.of(brand.id()));
        scans.readRestores();

        assertThat(robbed.item().verdict().state()).isEqualTo(State.STOLEN);
        assertThat(buyer.item().verdict().owner().map(Owner::key))
                .contains(buyer.secret().publicKey().base64());
        assertThat(scans.look(label).verdict().state()).isEqualTo(State.SOLD);
        assertThat(HiddenCodes.of(TestCodes.of(younger.ref()).item(0))).isEqualTo(hidden);
        assertThat(scanned(known.code(3)).headline()).endsWith("One check is still open.");
        assertThat(notesOn(known.code(3))).singleElement().asString().contains("theft, copies or expiry");
        asAdmin(reviewing::close);
        assertThat(scanned(known.code(3)).colour()).isEqualTo("green");
        assertThat(scanned(younger.code(1)).isGoodNews()).as("its lot is lost").isFalse();
        assertThat(notesOn(label)).first().asString().contains("such as lot, expiry or description");
        assertThat(notesOn(known.code(3))).isEmpty();
        APPLICATION.settle();
        assertThat(column("SELECT DISTINCT state FROM outbox")).containsExactly("FINAL");
        assertThat(column("SELECT p.name FROM product p JOIN rm_product c USING (id, sheet_hash)"))
                .containsExactlyInAnyOrder("Known", "GTIN " + brand.gtin(2));
        TestChannel.certified(asAdmin(() ->
                APPLICATION.the(RecordingMovements.class).record(new NameLot(younger.items(1, 1), TestChannel.LOT))));
        assertThat(scanned(younger.code(1)).colour()).isEqualTo("green");
    }

    @Test
    void withoutANewerChainPagesAndOwnersAreToldWhatMayBeMissing() throws Exception {
        TestChannel goods = released(brand.product("Owned"));
        TestOwner owner = OwnerScenes.registers(goods.code(0));
        restore(true, Optional.empty());
        scans.readRestores();
        assertThat(scanned(goods.code(1)).colour())
                .as("a move to another machine loses nothing")
                .isEqualTo("green");
        try (TestPushService service = new TestPushService(Duration.ZERO)) {
            TestPushService.Device phone =
                    service.subscribe(APPLICATION.the(PushIdentity.class).publicKey());
            TestOwner.done(APPLICATION
                    .the(SubscribingOwners.class)
                    .addPhone(owner.item(), owner.request("push", phone.address()), Language.ENGLISH));

            restore(false, Optional.empty());
            scans.readRestores();
            do {
                APPLICATION.deliverEvents();
            } while (APPLICATION.takeTurn(WorkKind.OWNER_MESSAGES));

            assertThat(phone.take()).singleElement().asString().contains("reported it stolen, do that again");
            assertThat(notesOn(owner.code())).singleElement().asString().contains("a warning may be missing");
            assertThat(scanned(goods.code(1)).verdict().state()).isEqualTo(State.OPEN);
            assertThat(scanned(goods.code(2)).earlierChecks()).isEmpty();
            APPLICATION.clock().move(Duration.ofSeconds(1));
            assertThat(scanned(released(goods.product()).code(0)).colour())
                    .as("ordered after the restore")
                    .isEqualTo("green");
        }
    }

    @AfterEach
    void spareOtherTestsTheNotes() throws SQLException {
        run(List.of("DELETE FROM jitracecontrol.restore_gap"));
        scans.readRestores();
    }

    private TestChannel released(String product) {
        TestChannel goods = new TestChannel(brand, brand, product, brand.codes(product, 5));
        TestChannel.certified(asAdmin(() -> APPLICATION
                .the(RecordingMovements.class)
                .record(new ReleaseGoods(goods.items(0, 4), TestChannel.LOT, Optional.of(TestChannel.HAMBURG)))));
        return goods;
    }

    private void sell(TestChannel goods, int index) {
        assertThat(asAdmin(() -> APPLICATION
                        .the(RecordingMovements.class)
                        .record(new SellGoods(goods.items(index, index), TestChannel.HAMBURG))))
                .isInstanceOf(Recorded.Waiting.class);
    }

    private Wording scanned(String code) {
        return new Wording(
                scans.check(Optional.empty(), code, Optional.of("DE-HH"), Visit.of("GET", "192.0.2.1", header -> null)),
                Texts.in(Language.ENGLISH));
    }

    private List<String> notesOn(String code) {
        return new Wording(scans.look(code).verdict(), Texts.in(Language.ENGLISH)).notes();
    }

    private List<String> dumpOfRows() throws IOException, SQLException {
        return dump(database(brand.id()), column("SHOW TABLES").toArray(String[]::new)).stream()
                .filter(statement -> !statement.startsWith("CREATE TABLE"))
                .map(statement -> statement.replaceFirst("^DROP TABLE", "DELETE FROM"))
                .toList();
    }

    /** The parameters are the last migrations of each release. */
    @ParameterizedTest
    @CsvSource({"19, 3", "30, 5"})
    void aDatabaseOfAReleaseIsMigratedFirst(String ownVersion, String readModelVersion) throws SQLException {
        OrganisationId old = OrganisationId.random(new SecureRandom());
        AdministratorLogin login = Objects.requireNonNull(
                APPLICATION.the(DatabaseServers.class).logins().get(DatabaseServers.FIRST));
        run(List.of(SqlDump.createDatabase(database(old))));
        FluentConfiguration flyway = Flyway.configure()
                .dataSource(login.url() + database(old) + "?" + login.options(), login.user(), login.password())
                .baselineOnMigrate(true)
                .baselineVersion("0");
        flyway.locations("classpath:db/organisation").target(ownVersion).load().migrate();
        flyway.locations("classpath:db/readmodel")
                .table("rm_schema_history")
                .target(readModelVersion)
                .load()
                .migrate();

        restore(false, Optional.empty(), old);

        assertThat(databases.of(old, Sql.of("SELECT id FROM security_event WHERE kind = 'RESTORED'")::number))
                .isGreaterThan(backup.toEpochMilli());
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

    private void restore(boolean keepKeys, Optional<List<String>> entries, OrganisationId... further)
            throws SQLException {
        APPLICATION.clock().move(Duration.ofSeconds(2));
        try (Connection control = APPLICATION.connectAsAdministrator()) {
            new RestoreMark(backup, APPLICATION.clock().instant(), keepKeys, entries, Optional.empty()).store(control);
        }
        APPLICATION
                .the(FinishingRestore.class)
                .finish(Stream.concat(Stream.of(brand.id()), Stream.of(further)).toList());
    }

    /** The statements that put these tables back as they are now. */
    private static List<String> dump(String database, String... tables) throws IOException, SQLException {
        List<String> statements = new ArrayList<>(List.of(SqlDump.SESSION, "USE " + database));
        try (Connection connection = APPLICATION.connectAsAdministrator()) {
            connection.setCatalog(database);
            for (String table : tables) {
                statements.add("DROP TABLE " + table);
                SqlDump.write(connection, table, statements::add);
            }
        }
        return statements;
    }

    private static void run(List<String> statements) throws SQLException {
        try (Connection connection = APPLICATION.connectAsAdministrator()) {
            for (String statement : statements) {
                Queries.execute(connection, statement);
            }
        }
    }

    private static CertifiedBlock block(String author, Statement... statements) {
        SignedBatch batch = new BatchSigner("0".repeat(64), author, author, TestChain.OPERATOR_KEY)
                .sign(author, 1, List.of(statements));
        List<byte[]> leaves = new ArrayList<>(batch.entries());
        leaves.addFirst(batch.leaf());
        leaves.add(new byte[0]);
        return new CertifiedBlock(1, 1, 0, leaves, "");
    }

    private static Recall recall(Scope scope) {
        return new Recall(scope, Optional.of("safety"), Optional.of("d".repeat(64)));
    }

    private static Optional<Verdict.Recall> recallOf(String ref, int index) {
        return APPLICATION
                .the(Verifying.class)
                .verify(TestCodes.of(ref).item(index).code().value())
                .recall();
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

    private List<String> column(String query) {
        return databases.of(brand.id(), Sql.of(query)::texts);
    }

    private <T> T asAdmin(Supplier<T> work) {
        return APPLICATION.as(admin, work);
    }

    private static String database(OrganisationId of) {
        return "jt" + of.value().substring(0, 24);
    }
}
