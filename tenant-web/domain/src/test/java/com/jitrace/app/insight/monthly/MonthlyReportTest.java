package com.jitrace.app.insight.monthly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRecorder;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.channel.casework.CaseDecision;
import com.jitrace.app.channel.casework.CaseDecisionService;
import com.jitrace.app.consumer.scananalysis.CheckCountIncrement;
import com.jitrace.app.consumer.scananalysis.CheckedItem;
import com.jitrace.app.consumer.scananalysis.ConsumerCheckRecorder;
import com.jitrace.app.consumer.scananalysis.CountedCheck;
import com.jitrace.app.consumer.scananalysis.ItemExpectedLocation;
import com.jitrace.app.consumer.scananalysis.SourceNetwork;
import com.jitrace.app.goods.catalogue.Price;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.CorrectRecordCommand;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.insight.monthly.MonthlyReport.Line;
import com.jitrace.app.insight.monthly.MonthlyReport.PartnerTrade;
import com.jitrace.app.insight.monthly.MonthlyReport.Scans;
import com.jitrace.app.insight.numbers.BusinessSummary;
import com.jitrace.app.insight.numbers.Measure;
import com.jitrace.app.insight.numbers.Measures;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.AccountMailSettings;
import com.jitrace.app.organisation.account.MailPreferenceService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.organisation.mail.MailWorker;
import com.jitrace.app.organisation.mail.SmtpServer;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestPeople;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class MonthlyReportTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestChannel CHANNEL = TestChannel.unshared("Monthly");
    private static final OrganisationId BRAND = CHANNEL.brand().id();
    private static final ZoneId SHANGHAI = ZoneId.of("Asia/Shanghai");
    private static final YearMonth MONTH = chooseShanghai();
    private static final Texts ENGLISH = Texts.in(Language.ENGLISH);

    /** Returns the present month there. */
    private static YearMonth chooseShanghai() {
        CHANNEL.asBrand(() -> APPLICATION.the(SiteService.class).chooseZone(SHANGHAI.getId()));
        return YearMonth.from(APPLICATION.clock().instant().atZone(SHANGHAI));
    }

    @BeforeAll
    static void trade() {
        CHANNEL.ship(CHANNEL.items(0, 29));
        CHANNEL.receive(CHANNEL.items(0, 29));
        CHANNEL.sell(CHANNEL.items(0, 3));
        record(new SellGoodsCommand(CHANNEL.items(40, 49), TestChannel.LYON));
        record(new CorrectRecordCommand(
                record(new SellGoodsCommand(CHANNEL.items(50, 51), TestChannel.LYON)), Optional.empty()));
        record(new CorrectRecordCommand(
                record(new ShipGoodsCommand(
                        CHANNEL.items(30, 34), CHANNEL.shop().party(CHANNEL.brand()), Optional.empty())),
                Optional.empty()));
        // a check of a past day counts at that day's end, when the next month has begun in Shanghai
        LocalDate eve = MONTH.atDay(1).minusDays(1);
        APPLICATION
                .the(ConsumerCheckRecorder.class)
                .store(
                        BRAND,
                        List.of(
                                check(40, eve.minusDays(1), new CheckCountIncrement.Reader("FR-ARA")),
                                check(41, eve, new CheckCountIncrement.Reader("")),
                                check(41, eve, new CheckCountIncrement.Placed("FR-ARA")),
                                check(41, MONTH.atDay(1), new CheckCountIncrement.Reader("FR-IDF")),
                                check(42, MONTH.atDay(1), new CheckCountIncrement.Reader("FR-IDF")),
                                check(43, MONTH.atDay(1), new CheckCountIncrement.Reader(""))));
        raise("first");
        long second = raise("second");
        CHANNEL.asBrand(() ->
                APPLICATION.the(CaseDecisionService.class).decide(second, CaseDecision.CONFIRMED, "Seen in a shop"));
    }

    private static long record(MovementCommand command) {
        RecordingResult recorded =
                CHANNEL.asBrand(() -> APPLICATION.the(MovementService.class).record(command));
        TestChannel.certified(recorded);
        return ((RecordingResult.Waiting) recorded).outboxIds().getFirst();
    }

    private static CountedCheck check(int item, LocalDate day, CheckCountIncrement addition) {
        return new CountedCheck(
                new CheckedItem(
                        BRAND,
                        new BatchRef(CHANNEL.ref()),
                        item,
                        CHANNEL.product(),
                        "",
                        "released",
                        0,
                        ItemExpectedLocation.UNKNOWN),
                day.toEpochDay(),
                addition,
                "",
                SourceNetwork.of("192.0.2.1"));
    }

    private static long raise(String subject) {
        AlertFinding finding = new AlertFinding(
                AlertKind.DIVERSION,
                subject,
                AlertStrength.WEAK,
                CHANNEL.shop().party(CHANNEL.brand()),
                AlertFinding.Goods.MIXED,
                new AlertFinding.Extent(1, 1, List.of("FR")),
                List.of());
        return APPLICATION
                .the(Databases.class)
                .inTransaction(BRAND, () -> APPLICATION.the(AlertRecorder.class).raise(finding))
                .orElseThrow()
                .id();
    }

    private static MonthlyReport read(Role role, Texts text) {
        return CHANNEL.brand()
                .as(role, () -> APPLICATION.the(MonthlyReportService.class).read("no month", text));
    }

    @Test
    void aMonthOfTheBrandsOwnDaysStandsBesideTheMonthBefore() {
        MonthlyReport report = read(Role.AUDITOR, ENGLISH);
        assertThat(report.markets())
                .containsExactly(
                        new Line<>("France", new Scans(3, 2, 10), new Scans(1, 1, 0)),
                        new Line<>("Place unknown", new Scans(1, 1, 0), Scans.NONE),
                        new Line<>("Germany", new Scans(0, 0, 30), Scans.NONE));
        assertThat(report.products()).containsExactly(new Line<>("Monthly", new Scans(4, 3, 40), new Scans(1, 1, 0)));
        assertThat(report.partners())
                .containsExactly(new Line<>(
                        CHANNEL.shop().name(),
                        new PartnerTrade(
                                new Measures(Map.of(
                                        Measure.SHIPPED, 30L, Measure.SHIPPED_WITHOUT_PRICE, 30L, Measure.SOLD, 4L)),
                                2),
                        PartnerTrade.NONE));
        assertThat(report.year().total().netShipped())
                .as("the base of the one scan rate")
                .isEqualTo(40);
        assertThat(report.cases())
                .contains(new Line<>("Open at the end of the month", 1L, 0L), new Line<>("Closed: Confirmed", 1L, 0L));
        assertThat(report.summary(ENGLISH)).isEqualTo("Checks: 4 (1). Scan rate: 7.5% (–). New cases: 2 (0).");
        assertThatThrownBy(() -> read(Role.CLERK, ENGLISH)).isInstanceOf(AccessDeniedException.class);
    }

    @Test
    void aLongReportIsSummedUpOnceAMinute() {
        YearMonth month = MONTH.minusMonths(4);
        Supplier<MonthlyReport> report = () -> CHANNEL.asBrand(
                () -> APPLICATION.the(MonthlyReportService.class).read(month.toString(), ENGLISH));
        assertThat(report.get().markets()).isEmpty();
        checkInEachCountry(month.atDay(10));
        assertThat(report.get().markets().getFirst().now().checks()).isOne();
        checkInEachCountry(month.atDay(11));
        assertThat(report.get().markets().getFirst().now().checks()).isOne();
        APPLICATION.clock().move(Duration.ofMinutes(1));
        assertThat(report.get().markets().getFirst().now().checks()).isEqualTo(2);
    }

    private static void checkInEachCountry(LocalDate day) {
        List<Sql> rows = Stream.of(Locale.getISOCountries())
                .map(country ->
                        Sql.of("(?, 59, ?, 'released', ?, 0, 1, 0, 0)", CHANNEL.ref(), day.toEpochDay(), country))
                .toList();
        TestSessions.inTransaction(
                BRAND,
                Sql.of(
                        "INSERT INTO item_check_day (ref, item_index, epoch_day, stage, place, guessed, checks,"
                                + " wrong_inner_codes, second_claims) VALUES ?",
                        Sql.joined(", ", rows))::update);
    }

    @Test
    void theReportOfALargeBrandFitsThreePages() throws IOException {
        String name = "Crème de nuit 夜间修护面霜 ".repeat(5);
        Scans many = new Scans(98_765_432, 87_654_321, 900_000_000);
        PartnerTrade trade = new PartnerTrade(
                new Measures(Stream.of(Measure.values())
                        .collect(Collectors.toMap(
                                measure -> measure,
                                measure -> measure == Measure.SHIPPED ? 98_765_432_100L : 7_654_321L))),
                1_000);
        List<BusinessSummary.Dealer> dealers =
                Collections.nCopies(3, new BusinessSummary.Dealer(PartyId.NONE, name, trade.measures()));
        BusinessSummary year = new BusinessSummary(
                trade.measures(),
                Collections.nCopies(12, new BusinessSummary.Month(MONTH, trade.measures())),
                dealers,
                dealers,
                Price.currency("CNY"),
                true);
        List<Line<Scans>> lines = Collections.nCopies(300, new Line<>(name, many, many));
        MonthlyReport.PlaceScans place = new MonthlyReport.PlaceScans(98_765_432, 87_654_321, 7_654_321);
        List<Line<MonthlyReport.PlaceScans>> places = Collections.nCopies(300, new Line<>(name, place, place));
        MonthlyReport.Diversion diversion = new MonthlyReport.Diversion(7_654_321, 80, List.of("新疆维吾尔自治区克孜勒苏柯尔克孜自治州"));
        for (Texts text : List.of(ENGLISH, Texts.in(Language.CHINESE))) {
            MonthlyReport report = new MonthlyReport(
                    name,
                    MONTH,
                    SHANGHAI,
                    true,
                    year,
                    lines.getFirst(),
                    lines,
                    lines,
                    Collections.nCopies(50, new Line<>(name, trade, trade)),
                    read(Role.BRAND_USER, text).cases(),
                    new MonthlyReport.Channels(
                            places, places, Collections.nCopies(50, new Line<>(name, diversion, diversion))));
            byte[] file = new MonthlyPdf(report, text).draw(APPLICATION.clock());
            Files.write(Path.of("target", "monthly-" + text.language().tag() + ".pdf"), file);
            try (PDDocument pdf = Loader.loadPDF(file)) {
                assertThat(pdf.getNumberOfPages()).isEqualTo(3);
                assertThat(new PDFTextStripper().getText(pdf))
                        .contains("98,765,432", "9.74%", "300", "¥76,543")
                        .doesNotContain("monthly.", "summary.", "measure.");
            }
        }
    }

    @Test
    void lastMonthsReportIsMailedOnceToThoseWhoWantIt() throws IOException, MessagingException {
        colleague("yes@monthly.example");
        APPLICATION.as(colleague("no@monthly.example"), () -> {
            APPLICATION
                    .the(MailPreferenceService.class)
                    .choose(
                            Map.of(AccountMailSettings.Topic.MONTHLY, AccountMailSettings.Pace.NEVER),
                            Language.ENGLISH);
            return true;
        });
        MonthlyReportMailTask monthlyReportMailTask = APPLICATION.the(MonthlyReportMailTask.class);
        monthlyReportMailTask.run(BRAND);
        monthlyReportMailTask.run(BRAND);

        assertThat(inbox("no@monthly.example")).as("the invitation").hasSize(1);
        assertThat(inbox("yes@monthly.example")).hasSize(2);
        try (PDDocument pdf = Loader.loadPDF(
                lastMail("yes@monthly.example").getBodyPart(1).getInputStream().readAllBytes())) {
            assertThat(new PDFTextStripper().getText(pdf))
                    .contains("Report for " + ENGLISH.month(MONTH.minusMonths(1)), "France 1 (0)");
        }
        ScheduledTask.Schedule schedule = monthlyReportMailTask.schedule(BRAND);
        long due = APPLICATION
                .the(Databases.class)
                .inTransaction(BRAND, () -> schedule.dueAt(new ScheduledTask.Look(0, false)));
        assertThat(Instant.ofEpochMilli(due))
                .isEqualTo(MONTH.plusMonths(1)
                        .atDay(1)
                        .atTime(6, 0)
                        .atZone(SHANGHAI)
                        .toInstant());
    }

    private static SignedInUser colleague(String address) throws IOException, MessagingException {
        CHANNEL.asBrand(() -> APPLICATION
                .the(TeamService.class)
                .invite(address, address, Set.of(Role.BRAND_USER), MailRecipient.read(address, Language.ENGLISH)));
        return TestPeople.join(
                lastMail(address).getBodyPart(0).getContent().toString().strip().replaceFirst("(?s).*#", ""));
    }

    private static List<String> inbox(String address) {
        APPLICATION.the(MailWorker.class).round();
        return APPLICATION.the(SmtpServer.class).to(address);
    }

    private static MimeMultipart lastMail(String address) throws IOException, MessagingException {
        return (MimeMultipart) new MimeMessage(
                        null, new ByteArrayInputStream(inbox(address).getLast().getBytes(StandardCharsets.UTF_8)))
                .getContent();
    }
}
