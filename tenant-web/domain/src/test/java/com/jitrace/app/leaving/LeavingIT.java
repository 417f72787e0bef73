package com.jitrace.app.leaving;

import static org.apache.commons.codec.digest.DigestUtils.sha256Hex;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportDescription;
import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.consumer.report.ProblemReportService;
import com.jitrace.app.consumer.report.ReportedVerdict;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.ApiKeyAuthenticator;
import com.jitrace.app.organisation.account.ApiKeyIssuer;
import com.jitrace.app.organisation.account.OrganisationCloser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.notification.UserNotificationReader;
import com.jitrace.app.organisation.schema.TableCatalogue;
import com.jitrace.app.organisation.storage.StoredFileKind;
import com.jitrace.app.organisation.storage.StoredFileRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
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
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

class LeavingIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String PASSWORD = "a password of a test";

    private final DataExportService dataExportService = APPLICATION.the(DataExportService.class);
    private final OrganisationClosureService organisationClosureService =
            APPLICATION.the(OrganisationClosureService.class);
    private final AccountService accountService = APPLICATION.the(AccountService.class);

    @Test
    void aBrandGetsAllItsRowsCodesAndProofsAfterASecondAdministratorApproved() throws IOException {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Moving Out");
        String ref = brand.codes(brand.product("Last Vintage 末"), 30);
        TestSessions.inTransaction(brand.id(), session -> {
            // more rows than a page has, under a key of several columns
            IntStream.range(0, 2_100)
                    .forEach(i -> Sql.of(
                                    "INSERT INTO check_day (epoch_day, product_id, place, checks) VALUES (?, 'p', ?, 1)",
                                    i / 7,
                                    "P" + i % 7)
                            .execute(session));
            Stream.of(StoredFileKind.PICTURE, StoredFileKind.CASE_PHOTO).forEach(kind -> store(kind, "shared"));
            Stream.of(StoredFileKind.CASE_PHOTO, StoredFileKind.REPORT_PHOTO, StoredFileKind.REPORT_VERDICT)
                    .forEach(kind -> store(kind, kind.name()));
            Sql.of("INSERT INTO item_check_sum (ref, item_index, checks, day_points) VALUES (?, 0, 1, 2.25)", ref)
                    .execute(session);
            return true;
        });
        assertThatThrownBy(() -> brand.as(Role.CLERK, dataExportService::ask))
                .isInstanceOf(AccessDeniedException.class);
        assertThat(brand.as(Role.BRAND_ADMIN, dataExportService::ask))
                .isEqualTo(DataExportService.Asking.NEEDS_APPROVAL);
        assertThat(brand.as(Role.BRAND_ADMIN, dataExportService::ask)).isEqualTo(DataExportService.Asking.UNDER_WAY);
        APPLICATION.settle();
        assertThat(brand.as(Role.BRAND_ADMIN, dataExportService::fetch)).isEmpty();

        accountService.open(brand.id(), "second@moving", "Second", PASSWORD, Set.of(Role.BRAND_ADMIN));
        SignedInUser second = accountService.byLogin("second@moving").orElseThrow();
        ApprovalService approvalService = APPLICATION.the(ApprovalService.class);
        APPLICATION.as(
                second,
                () -> approvalService.decide(
                        approvalService.waitingFor(second).getFirst().id(), true));
        Map<String, String> files = files(brand, Role.BRAND_ADMIN);

        assertThat(files.get("tables/product.jsonl")).contains("Last Vintage 末");
        assertThat(files.getOrDefault("tables/check_day.jsonl", "").lines())
                .hasSize(2_100)
                .doesNotHaveDuplicates();
        assertThat(files.get("tables/item_check_sum.jsonl")).contains("\"day_points\":2.25", "\"checks\":1,");
        assertThat(files)
                .containsEntry("files/" + sha256Hex("shared") + ".jpg", "shared")
                .containsEntry("files/" + sha256Hex("CASE_PHOTO") + ".jpg", "CASE_PHOTO")
                .containsEntry("files/" + sha256Hex("REPORT_PHOTO") + ".jpg", "REPORT_PHOTO")
                .containsEntry("files/" + sha256Hex("REPORT_VERDICT") + ".json", "REPORT_VERDICT");
        assertThat(files.get("tables/stored_file_owner.jsonl")).contains(sha256Hex("REPORT_VERDICT"));
        assertThat(files.get("codes/" + ref + ".csv")).hasLineCount(31).contains(code(ref));
        assertThat(files.getOrDefault("proofs/signed.jsonl", "")
                        .lines()
                        .map(line -> CanonicalJson.parse(line.getBytes(StandardCharsets.UTF_8))
                                .text("leaf")))
                .anyMatch(leaf -> leaf.contains("\"issue\"") && leaf.contains(ref));
        assertThat(String.join("", files.values())).doesNotContain("wrapped", "argon2", "token_hash");
        accountService.open(brand.id(), "third@moving", "Third", PASSWORD, Set.of(Role.BRAND_ADMIN));
        assertThat(APPLICATION.as(accountService.byLogin("third@moving").orElseThrow(), dataExportService::fetch))
                .as("an administrator who neither requested nor approved it")
                .isEmpty();
        assertThatThrownBy(() -> brand.as(Role.BRAND_USER, dataExportService::fetch))
                .isInstanceOf(AccessDeniedException.class);
        JobService jobService = APPLICATION.the(JobService.class);
        assertThat(brand.as(
                        Role.BRAND_ADMIN,
                        () -> jobService.result(
                                dataExportService.newest().orElseThrow().id())))
                .isEmpty();
    }

    @Test
    void eachTableIsExportedOrLeftOutOnPurpose() {
        List<String> tables = TestSessions.inTransaction(
                TestOrganisation.brand(APPLICATION, "Tabled").id(), Sql.of("SHOW TABLES")::texts);
        String secrets = "organisation_key|party_key|serial_key|secret_link|webhook.*|idempotency|owner_.*|code_reader";
        String asFiles = "picture|stored_file_part|serial_block";
        String derived = "epcis_(counter|term|entry|capture|fault|hold|movement|pending|step|submission|subscription)|"
                + "rm_.*|code_tree|serial_(index|tree)|receiving_gate_count|security_head|supply_link|media_space";
        String passing =
                ".*history.*|flyway.*|archive_entry|channel_sum.*|event_.*|domain_event|job|notice|last_place|listed_partner|partner_lock|packing_(station|lock)|code_quota|code_read|outbox_lease|pack_cursor|read_model_rebuild|table_version|first_check|route_file|sent_proposal";
        assertThat(tables)
                .filteredOn(table ->
                        !APPLICATION.the(TableCatalogue.class).exported().contains(table))
                .isNotEmpty()
                .allMatch(table -> table.matches(String.join("|", secrets, asFiles, derived, passing)));
    }

    @Test
    void aBrandEndsAfterItsNoticeAndItsReadersGetTheirAnswers() {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Closing Down");
        String ref = brand.codes(brand.product("Farewell"), 1);
        TestChannel.certified(brand.as(
                Role.BRAND_ADMIN,
                () -> APPLICATION
                        .the(MovementService.class)
                        .record(new ReleaseGoodsCommand(
                                new GoodsSelection.Range(new BatchRef(ref), 0, 0), "L-1", Optional.empty()))));
        String login = accountService.login(brand.person(Role.BRAND_USER).accountId());
        String key = APPLICATION.the(ApiKeyIssuer.class).issue(login, "line", Duration.ofDays(300));
        ProblemReport.Subject subject = new ProblemReport.Subject(brand.gtin(1), code(ref), "OPEN");
        String earlier = report(subject);

        assertThat(brand.as(Role.BRAND_ADMIN, () -> organisationClosureService.announce("Closing")))
                .isFalse();
        assertThat(brand.as(
                        Role.BRAND_ADMIN,
                        () -> organisationClosureService.announce(brand.name().toLowerCase(Locale.ROOT))))
                .isTrue();
        assertThat(brand.as(Role.BRAND_USER, APPLICATION.the(UserNotificationReader.class)::unseen))
                .hasSize(1);
        pass(OrganisationClosureService.NOTICE.minusHours(1));
        assertThat(accountService.signIn(login, PASSWORD)).isInstanceOf(AccountService.Welcome.class);
        pass(Duration.ofHours(1));

        assertThat(accountService.signIn(login, PASSWORD)).isInstanceOf(AccountService.WrongNameOrPassword.class);
        assertThat(APPLICATION.the(ApiKeyAuthenticator.class).holder(key)).isEmpty();
        assertThat(TestSessions.inTransaction(
                        brand.id(), Sql.of("SELECT DISTINCT CONCAT(who, subject, address) FROM security_event")::texts))
                .containsExactlyInAnyOrder("", "JiTrace");
        assertThat(accountService.standing(brand.person(Role.BRAND_ADMIN).accountId()))
                .isEmpty();
        assertThat(APPLICATION.the(VerdictService.class).verify(code(ref)).state())
                .isEqualTo(VerdictState.OPEN);
        assertThat(List.of(earlier, report(subject)))
                .allMatch(token -> APPLICATION
                        .the(ProblemReportService.class)
                        .find(subject, token)
                        .isPresent());
        assertThat(TestSessions.inTransaction(brand.id(), Sql.of("SELECT id FROM problem_report")::texts))
                .as("the later report went to the operators")
                .hasSize(1);
    }

    @Test
    void anExportHasALineForEachRangeInOneState() throws IOException {
        TestChannel wine = TestChannel.unshared("Sold Singly");
        TestChannel.certified(wine.asBrand(() -> APPLICATION
                .the(MovementService.class)
                .record(new ReleaseGoodsCommand(wine.items(60, 99), TestChannel.LOT, Optional.of(TestChannel.LYON)))));
        wine.ship(wine.items(50, 79));
        wine.receive(wine.items(50, 79));
        wine.sell(wine.items(70, 70));

        assertThat(wine.asShop(dataExportService::ask)).isEqualTo(DataExportService.Asking.STARTED);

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
        Function<Integer, RecordingResult> ship = item -> wine.asBrand(() -> APPLICATION
                .the(MovementService.class)
                .record(new ShipGoodsCommand(wine.items(item, item), gone.party(wine.brand()), Optional.empty())));
        TestChannel.certified(ship.apply(0));
        assertThat(gone.as(Role.DISTRIBUTOR, dataExportService::ask)).isEqualTo(DataExportService.Asking.STARTED);
        Map<String, String> files = files(gone, Role.DISTRIBUTOR);
        assertThat(files.get("tables/rm_run.jsonl")).hasLineCount(1).contains(wine.ref());
        assertThat(files.get("proofs/told.jsonl")).contains(wine.ref());
        assertThat(String.join("", files.values())).doesNotContain(wine.code(0));

        gone.as(Role.DISTRIBUTOR, () -> organisationClosureService.announce(gone.name()));
        wine.asShop(() -> {
            assertThat(organisationClosureService.announce(wine.shop().name())).isTrue();
            organisationClosureService.withdraw();
            return true;
        });
        pass(OrganisationClosureService.NOTICE);
        assertThat(ship.apply(1)).isInstanceOf(RecordingResult.NotRecorded.class);
        wine.ship(wine.items(1, 1));
    }

    private static void pass(Duration time) {
        APPLICATION.clock().move(time);
        APPLICATION.the(OrganisationCloser.class).round();
    }

    private static String code(String ref) {
        return TestCodes.of(ref).code(0).value();
    }

    private static String report(ProblemReport.Subject subject) {
        return ((ProblemReportService.Reported) APPLICATION
                        .the(ProblemReportService.class)
                        .report(
                                subject,
                                new ProblemReportDescription(ProblemReportKind.DIFFERS, "torn seal", "", "", ""),
                                List.of(),
                                new ReportedVerdict("en", "{}", new byte[0])))
                .token();
    }

    private static void store(StoredFileKind kind, String content) {
        APPLICATION.the(StoredFileRepository.class).add(kind, "1", content.getBytes(StandardCharsets.UTF_8));
    }

    private Map<String, String> files(TestOrganisation of, Role administrator) throws IOException {
        // the chain publishes a checkpoint once a second
        pass(Duration.ofSeconds(2));
        APPLICATION.settle();
        Map<String, String> files = new HashMap<>();
        try (ZipFile zip = new ZipFile(of.as(administrator, dataExportService::fetch)
                .orElseThrow()
                .file()
                .toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                files.put(
                        entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }
}
