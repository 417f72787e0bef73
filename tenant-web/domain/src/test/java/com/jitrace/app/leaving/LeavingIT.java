package com.jitrace.app.leaving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.consumer.report.Answered;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ReportKind;
import com.jitrace.app.consumer.report.ReportWords;
import com.jitrace.app.consumer.report.Reporting;
import com.jitrace.app.consumer.verification.State;
import com.jitrace.app.consumer.verification.Verifying;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.ReleaseGoods;
import com.jitrace.app.goods.movement.command.ShipGoods;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.ApiKeys;
import com.jitrace.app.organisation.account.ClosingOrganisations;
import com.jitrace.app.organisation.account.KeyHolders;
import com.jitrace.app.organisation.account.NotAllowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.approval.TwoPersons;
import com.jitrace.app.organisation.job.Jobs;
import com.jitrace.app.organisation.notification.Notifications;
import com.jitrace.app.organisation.schema.TableCatalogue;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.chain.entry.CanonicalJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

class LeavingIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String PASSWORD = "a password of a test";

    private final ExportingEverything exporting = APPLICATION.the(ExportingEverything.class);
    private final EndingOrganisation ending = APPLICATION.the(EndingOrganisation.class);
    private final Accounts accounts = APPLICATION.the(Accounts.class);
    private final Databases databases = APPLICATION.the(Databases.class);

    @Test
    void aBrandGetsAllItsRowsCodesAndProofsAfterASecondAdministratorApproved() throws IOException {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Moving Out");
        String ref = brand.codes(brand.product("Last Vintage 末"), 30);
        databases.of(brand.id(), session -> {
            // more rows than a page has, under a key of several columns
            IntStream.range(0, 2_100)
                    .forEach(i -> Sql.of(
                                    "INSERT INTO check_day (epoch_day, product_id, place, checks) VALUES (?, 'p', ?, 1)",
                                    i / 7,
                                    "P" + i % 7)
                            .execute(session));
            Sql.of(
                            "INSERT INTO case_photo (alert_id, hash, content, added_at) VALUES (1, 'h', ?, 0)",
                            new byte[] {-1, -40, -1})
                    .execute(session);
            Sql.of("INSERT INTO item_check_sum (ref, item_index, checks, day_points) VALUES (?, 0, 1, 2.25)", ref)
                    .execute(session);
            return true;
        });
        assertThatThrownBy(() -> brand.as(Role.CLERK, exporting::ask)).isInstanceOf(NotAllowed.class);
        assertThat(brand.as(Role.BRAND_ADMIN, exporting::ask)).isEqualTo(ExportingEverything.Asking.NEEDS_APPROVAL);
        assertThat(brand.as(Role.BRAND_ADMIN, exporting::ask)).isEqualTo(ExportingEverything.Asking.UNDER_WAY);
        APPLICATION.settle();
        assertThat(brand.as(Role.BRAND_ADMIN, exporting::fetch)).isEmpty();

        accounts.open(brand.id(), "second@moving", "Second", PASSWORD, Set.of(Role.BRAND_ADMIN));
        SignedIn second = accounts.byLogin("second@moving").orElseThrow();
        TwoPersons two = APPLICATION.the(TwoPersons.class);
        APPLICATION.as(
                second, () -> two.decide(two.waitingFor(second).getFirst().id(), true));
        Map<String, String> files = files(brand, Role.BRAND_ADMIN);

        assertThat(files.get("tables/product.jsonl")).contains("Last Vintage 末");
        assertThat(files.getOrDefault("tables/check_day.jsonl", "").lines())
                .hasSize(2_100)
                .doesNotHaveDuplicates();
        assertThat(files.get("tables/item_check_sum.jsonl")).contains("\"day_points\":2.25", "\"checks\":1,");
        assertThat(files.get("tables/case_photo.jsonl")).contains("\"content\":\"/9j/\"");
        assertThat(files.get("codes/" + ref + ".csv")).hasLineCount(31).contains(code(ref));
        assertThat(files.getOrDefault("proofs/signed.jsonl", "")
                        .lines()
                        .map(line -> CanonicalJson.parse(line.getBytes(StandardCharsets.UTF_8))
                                .text("leaf")))
                .anyMatch(leaf -> leaf.contains("\"issue\"") && leaf.contains(ref));
        assertThat(String.join("", files.values())).doesNotContain("wrapped", "argon2", "token_hash");
        assertThatThrownBy(() -> brand.as(Role.BRAND_USER, exporting::fetch)).isInstanceOf(NotAllowed.class);
        Jobs jobs = APPLICATION.the(Jobs.class);
        assertThat(brand.as(
                        Role.BRAND_ADMIN,
                        () -> jobs.result(exporting.newest().orElseThrow().id())))
                .isEmpty();
    }

    @Test
    void eachTableIsExportedOrLeftOutOnPurpose() {
        List<String> tables =
                databases.of(TestOrganisation.brand(APPLICATION, "Tabled").id(), Sql.of("SHOW TABLES")::texts);
        String secrets = "organisation_key|party_key|serial_key|code_link|webhook.*|idempotency|owner_.*";
        String asFiles = "picture|media_part|serial_block";
        String derived = "epcis_(counter|term|entry|capture|fault|hold|movement|pending|step|submission|subscription)|"
                + "rm_.*|code_tree|serial_(index|tree)|picture_small|receiving_gate_count|security_head|supply_link|media_space";
        String passing =
                ".*history.*|flyway.*|archive_entry|channel_sum.*|event_.*|domain_event|job|notice|last_place|listed_partner|partner_lock|packing_(station|file)|code_quota|code_read|outbox_lease|pack_cursor|read_model_rebuild|table_version|first_check|route_file|sent_proposal";
        assertThat(tables)
                .filteredOn(table ->
                        !APPLICATION.the(TableCatalogue.class).exported().contains(table))
                .allMatch(table -> table.matches(String.join("|", secrets, asFiles, derived, passing)));
    }

    @Test
    void aBrandEndsAfterItsNoticeAndItsReadersGetTheirAnswers() {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Closing Down");
        String ref = brand.codes(brand.product("Farewell"), 1);
        TestChannel.certified(brand.as(
                Role.BRAND_ADMIN,
                () -> APPLICATION
                        .the(RecordingMovements.class)
                        .record(new ReleaseGoods(new Selection.Range(ref, 0, 0), "L-1", Optional.empty()))));
        String login = accounts.login(brand.person(Role.BRAND_USER).accountId());
        String key = APPLICATION.the(ApiKeys.class).issue(login, "line", Duration.ofDays(300));
        ProblemReport.Subject subject = new ProblemReport.Subject(brand.gtin(1), code(ref), "OPEN");
        String earlier = report(subject);

        assertThat(brand.as(Role.BRAND_ADMIN, () -> ending.announce("Closing"))).isFalse();
        assertThat(brand.as(Role.BRAND_ADMIN, () -> ending.announce(brand.name().toLowerCase(Locale.ROOT))))
                .isTrue();
        assertThat(brand.as(Role.BRAND_USER, APPLICATION.the(Notifications.class)::unseen))
                .hasSize(1);
        pass(EndingOrganisation.NOTICE.minusHours(1));
        assertThat(accounts.signIn(login, PASSWORD)).isInstanceOf(Accounts.Welcome.class);
        pass(Duration.ofHours(1));

        assertThat(accounts.signIn(login, PASSWORD)).isInstanceOf(Accounts.WrongNameOrPassword.class);
        assertThat(APPLICATION.the(KeyHolders.class).holder(key)).isEmpty();
        assertThat(accounts.standing(brand.person(Role.BRAND_ADMIN).accountId()))
                .isEmpty();
        assertThat(APPLICATION.the(Verifying.class).verify(code(ref)).state()).isEqualTo(State.OPEN);
        assertThat(List.of(earlier, report(subject)))
                .allMatch(token ->
                        APPLICATION.the(Reporting.class).find(subject, token).isPresent());
        assertThat(databases.of(brand.id(), Sql.of("SELECT id FROM problem_report")::texts))
                .as("the later report went to the operators")
                .hasSize(1);
    }

    @Test
    void anExportHasALineForEachRangeInOneState() throws IOException {
        TestChannel wine = TestChannel.unshared("Sold Singly");
        TestChannel.certified(wine.asBrand(() -> APPLICATION
                .the(RecordingMovements.class)
                .record(new ReleaseGoods(wine.items(60, 99), TestChannel.LOT, Optional.of(TestChannel.LYON)))));
        wine.ship(wine.items(50, 79));
        wine.receive(wine.items(50, 79));
        wine.sell(wine.items(70, 70));

        assertThat(wine.asShop(exporting::ask)).isEqualTo(ExportingEverything.Asking.STARTED);

        assertThat(files(wine.shop(), Role.DISTRIBUTOR)
                        .getOrDefault("tables/rm_run.jsonl", "")
                        .lines()
                        .map(JsonFactory::read))
                .extracting(run -> run.getInt("first_index") + "-" + run.getInt("last_index") + " "
                        + run.getString("status") + " " + run.getString("region"))
                .containsExactly("50-69 released ", "70-70 sold DE-HH", "71-79 released ");
    }

    @Test
    void aPartnerExportsAloneAndGetsNoGoodsAfterItsEndUnlessItWasWithdrawn() throws IOException {
        TestChannel wine = TestChannel.of("Left Behind");
        TestOrganisation gone = TestChannel.authorised("Gone Fishing");
        Function<Integer, Recorded> ship = item -> wine.asBrand(() -> APPLICATION
                .the(RecordingMovements.class)
                .record(new ShipGoods(wine.items(item, item), gone.party(wine.brand()), Optional.empty())));
        TestChannel.certified(ship.apply(0));
        assertThat(gone.as(Role.DISTRIBUTOR, exporting::ask)).isEqualTo(ExportingEverything.Asking.STARTED);
        Map<String, String> files = files(gone, Role.DISTRIBUTOR);
        assertThat(files.get("tables/rm_run.jsonl")).hasLineCount(1).contains(wine.ref());
        assertThat(files.get("proofs/told.jsonl")).contains(wine.ref());
        assertThat(String.join("", files.values())).doesNotContain(wine.code(0));

        gone.as(Role.DISTRIBUTOR, () -> ending.announce(gone.name()));
        wine.asShop(() -> {
            assertThat(ending.announce(wine.shop().name())).isTrue();
            ending.withdraw();
            return true;
        });
        pass(EndingOrganisation.NOTICE);
        assertThat(ship.apply(1)).isInstanceOf(Recorded.NotRecorded.class);
        wine.ship(wine.items(1, 1));
    }

    private static void pass(Duration time) {
        APPLICATION.clock().move(time);
        APPLICATION.the(ClosingOrganisations.class).round();
    }

    private static String code(String ref) {
        return TestCodes.of(ref).code(0).value();
    }

    private static String report(ProblemReport.Subject subject) {
        return ((Reporting.Reported) APPLICATION
                        .the(Reporting.class)
                        .report(
                                subject,
                                new ReportWords(ReportKind.DIFFERS, "torn seal", "", "", ""),
                                List.of(),
                                new Answered("en", "{}", new byte[0])))
                .token();
    }

    private Map<String, String> files(TestOrganisation of, Role administrator) throws IOException {
        // the chain publishes a checkpoint once a second
        pass(Duration.ofSeconds(2));
        APPLICATION.settle();
        Map<String, String> files = new HashMap<>();
        try (ZipFile zip = new ZipFile(
                of.as(administrator, exporting::fetch).orElseThrow().file().toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                files.put(
                        entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }
}
