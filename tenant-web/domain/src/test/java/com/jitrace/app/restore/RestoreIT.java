package com.jitrace.app.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.consumer.verification.RecallInForce;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.exchange.route.IntegrationRouteControlService;
import com.jitrace.app.exchange.route.IntegrationRouteForm;
import com.jitrace.app.exchange.route.IntegrationRouteService;
import com.jitrace.app.governance.AuthorisationService;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.event.EventLog;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.DatabaseAdminLogin;
import com.jitrace.app.organisation.tenancy.DatabaseServers;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.StartRefusedException;
import com.jitrace.app.testing.TestChain;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.Language;
import com.jitrace.chain.cli.ChainEntryListing;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.LiftRecallStatement;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.RecallStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.SignedBatch;
import com.jitrace.launcher.database.SqlDump;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first start after a restore migrates, skips used numbers, and repeats lost recalls and revocations. */
class RestoreIT extends RestoreFixture {

    @Test
    void noNameOfAnOutgoingFileIsUsedTwice() throws Exception {
        IntegrationRouteControlService integrationRouteControlService =
                APPLICATION.the(IntegrationRouteControlService.class);
        asAdmin(() -> APPLICATION
                .the(IntegrationRouteService.class)
                .save(
                        "",
                        new IntegrationRouteForm(
                                "Stock", "tables-out", "FOLDER", "", 5, Map.of("table", "stock", "format", "csv"))));
        String route = asAdmin(integrationRouteControlService::all).getFirst().id();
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
        asAdmin(() -> integrationRouteControlService.delete(route));
    }

    @Test
    void noNumberIsGivenTwiceWhenOneBackupIsRestoredTwice() throws Exception {
        EventLog eventLog = APPLICATION.the(EventLog.class);
        List<String> dump = dump(database(brand.id()), "outbox", "domain_event", "event_counter");
        List<String> given = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            brand.product("Lost " + round);
            given.addAll(column("SELECT MAX(id) FROM outbox"));
            long cursor = eventLog.lastNumber(brand.id());
            run(dump);
            restore(true, Optional.empty());
            assertThat(eventLog.after(brand.id(), cursor, Set.of(), 9))
                    .extracting(StoredEvent::type)
                    .containsExactly(InstallationRestoredEvent.TYPE);
        }
        assertThat(given).doesNotHaveDuplicates();
    }

    @Test
    void recallsAndRevocationsOfANewerChainAreRecordedAgainOnceThoughTheStartIsInterrupted() throws SQLException {
        ProductId product = brand.product("Brut");
        String ref = brand.codes(product, 2);
        TestOrganisation shop = TestOrganisation.partner(APPLICATION, "Dismissed", brand);
        AuthorisationService authorisationService = APPLICATION.the(AuthorisationService.class);
        long now = APPLICATION.clock().millis();
        asAdmin(() -> authorisationService.authorise(
                shop.party(brand),
                new AuthorisationService.Scope(
                        Set.of(AuthorisableAct.SELL),
                        Set.of("*"),
                        Set.of("*"),
                        now,
                        now + Duration.ofDays(9).toMillis())));
        APPLICATION.settle();
        RecallScope first = new RecallScope.OfItems(List.of(new BatchItems(ref, IndexRanges.of(0, 0))));
        ChainEntryListing newer = new ChainEntryListing();
        newer.add(block(
                brand.party(brand).value(),
                recall(first),
                recall(new RecallScope.OfProduct(product.value())),
                new LiftRecallStatement(new RecallScope.OfProduct(product.value()), Optional.empty(), Optional.empty()),
                recall(new RecallScope.OfLot("b".repeat(32))),
                new RevokeAuthorisationStatement(
                        asAdmin(authorisationService::all).getFirst().id())));
        Statement receipt = new ReceiveStatement(EventGoods.items(ref, IndexRanges.of(1, 1)), EventDetails.none());
        newer.add(block(shop.party(brand).value(), receipt, receipt));
        newer.add(block("c".repeat(32), receipt));

        OrganisationId unreachable = OrganisationId.random(new SecureRandom());
        run(List.of(
                "INSERT INTO jitracecontrol.placement (organisation_id, server) VALUES ('" + unreachable + "', 9)"));
        assertThatThrownBy(() -> restore(false, Optional.of(newer.lines()), unreachable))
                .isInstanceOf(StartRefusedException.class);
        run(List.of("DELETE FROM jitracecontrol.placement WHERE server = 9"));
        APPLICATION.the(RestoreFinisher.class).finish(List.of(brand.id(), shop.id()));
        APPLICATION.settle();

        assertThat(recallOf(ref, 0))
                .hasValueSatisfying(recall -> assertThat(recall.translations()).containsKey(Language.CHINESE.tag()));
        assertThat(recallOf(ref, 1)).isEmpty();
        assertThat(asAdmin(authorisationService::all))
                .noneMatch(one -> one.lasts(APPLICATION.clock().millis()));
        assertThat(asAdmin(restoreReviewService::lost))
                .extracting(one -> one.state() + " " + one.entries() + " " + one.type() + " " + one.subject())
                .containsExactly(
                        "REFUSED 1 recall " + "b".repeat(32),
                        "REPEATED 1 recall " + ref + " 1",
                        "REPEATED 1 revoke " + shop.name(),
                        "MISSING 1 recall Brut",
                        "MISSING 1 lift Brut",
                        "MISSING 2 receive " + shop.name());
        assertThat(shop.as(Role.DISTRIBUTOR, restoreReviewService::lost))
                .extracting(RecordLostInRestore::type)
                .containsExactly("receive");
    }

    /** The parameters are the last migrations of each release. */
    @ParameterizedTest
    @CsvSource({"19, 3", "30, 5"})
    void aDatabaseOfAReleaseIsMigratedFirst(String ownVersion, String readModelVersion) throws SQLException {
        OrganisationId old = OrganisationId.random(new SecureRandom());
        DatabaseAdminLogin login = Objects.requireNonNull(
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

        assertThat(TestSessions.inTransaction(
                        old, Sql.of("SELECT id FROM security_event WHERE kind = 'RESTORED'")::number))
                .isGreaterThan(backup.toEpochMilli());
    }

    private static CertifiedBlock block(String author, Statement... statements) {
        SignedBatch batch = new BatchSigner("0".repeat(64), author, author, TestChain.OPERATOR_KEY)
                .sign(author, 1, List.of(statements));
        List<byte[]> leaves = new ArrayList<>(batch.entries());
        leaves.addFirst(batch.leaf());
        leaves.add(new byte[0]);
        return new CertifiedBlock(1, 1, 0, leaves, "");
    }

    private static RecallStatement recall(RecallScope scope) {
        return new RecallStatement(scope, Optional.of("safety"), Optional.of("d".repeat(64)));
    }

    private static Optional<RecallInForce> recallOf(String ref, int index) {
        return APPLICATION
                .the(VerdictService.class)
                .verify(TestCodes.of(ref).item(index).code().value())
                .recall();
    }
}
