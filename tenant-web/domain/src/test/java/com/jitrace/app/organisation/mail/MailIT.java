package com.jitrace.app.organisation.mail;

import static com.jitrace.app.testing.TestPeople.PASSWORD;
import static com.jitrace.app.testing.TestPeople.join;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.inspection.SellerInspection;
import com.jitrace.app.channel.inspection.SellerInspectionService;
import com.jitrace.app.goods.code.CodeExportService;
import com.jitrace.app.governance.AdmissionService;
import com.jitrace.app.governance.ApplicantStatusService;
import com.jitrace.app.governance.BrandApplicationDecisionService;
import com.jitrace.app.governance.BrandApplicationForm;
import com.jitrace.app.governance.BrandApplicationService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.AccountMailSettings;
import com.jitrace.app.organisation.account.MailPreferenceService;
import com.jitrace.app.organisation.account.PasswordLinkService;
import com.jitrace.app.organisation.account.PasswordResetService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.background.TestHeartbeats;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationMailTask;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestPeople;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.Language;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MailIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation BRAND = TestOrganisation.brand(APPLICATION, "Post");
    private static final SignedInUser ADMIN = BRAND.person(Role.BRAND_ADMIN);

    private final SmtpServer server = APPLICATION.the(SmtpServer.class);
    private final MailWorker mailWorker = APPLICATION.the(MailWorker.class);
    private final MailPreferenceService mailPreferenceService = APPLICATION.the(MailPreferenceService.class);
    private final PasswordLinkService passwordLinkService = APPLICATION.the(PasswordLinkService.class);

    private record Mail(String subject, String plain, String html) {
        String secret() {
            return plain.strip().replaceFirst("(?s).*#", "");
        }
    }

    @Test
    void aPersonIsInvitedAndReplacesALostPasswordByMailInTheOwnLanguage() {
        mailInvitation("wei@post.example", Language.CHINESE);
        assertThat(last("wei@post.example").subject()).isEqualTo("JiTrace: 您的邀请");
        join(last("wei@post.example").secret());
        passwordLinkService.sendTo("none@post.example");
        for (int i = 0; i < 8; i++) {
            passwordLinkService.sendTo("wei@post.example");
        }
        assertThat(inbox("wei@post.example")).hasSize(1 + MailQueue.HOURLY_LETTERS_MAX);
        assertThat(last("wei@post.example").plain()).contains("设置新密码");
        assertThat(passwordLinkService.choose(last("wei@post.example").secret(), "a lamp beside seven rivers"))
                .isInstanceOf(PasswordLinkService.Chosen.class);
        assertThat(inbox("wei@post.example"))
                .isNotEmpty()
                .allMatch(mail -> passwordLinkService.login(mail.secret()).isEmpty());
    }

    @Test
    void anAddressCountsWhenItsOwnerConfirmsItAndEndsWithAHelpersLink() {
        SignedInUser ida = reader("ida@post.example");
        MailRecipient next = new MailRecipient("new@post.example", Language.ENGLISH);
        assertThat(APPLICATION.as(ida, () -> mailPreferenceService.ask(next, "a guess")))
                .contains("password.old-wrong");
        APPLICATION.as(ida, () -> mailPreferenceService.ask(next, PASSWORD));
        passwordLinkService.sendTo("ida@post.example");
        String reset = last("ida@post.example").secret();
        String token = last(next.address()).secret();
        assertThat(List.of(
                        APPLICATION.as(ADMIN, () -> mailPreferenceService.confirm(token)),
                        APPLICATION.as(ida, () -> mailPreferenceService.confirm("x")),
                        APPLICATION.as(ida, () -> mailPreferenceService.confirm(token))))
                .containsExactly(false, false, true);
        assertThat(last("ida@post.example").subject()).contains("address was changed");
        assertThat(passwordLinkService.login(reset)).isEmpty();
        PasswordResetService.Link link = (PasswordResetService.Link) TestPeople.inNewSession(
                ADMIN, () -> APPLICATION.the(PasswordResetService.class).helpColleague(ida.accountId()));
        passwordLinkService.choose(link.token(), PASSWORD);
        assertThat(last(next.address()).subject()).contains("password was replaced");
        assertThat(APPLICATION.as(ida, mailPreferenceService::own).recipient()).isEmpty();
    }

    @Test
    void eachPersonGetsWhatWasChosenWhenItWasChosen() {
        SignedInUser eva = reader("eva@post.example");
        String ref = BRAND.codes(BRAND.product("Mailed"), 10);
        APPLICATION.as(ADMIN, () -> APPLICATION.the(CodeExportService.class).askForAll(new BatchRef(ref), "csv"));
        assertThat(last("eva@post.example").plain()).contains("Waits for your approval: Export of codes " + ref);
        tell(eva, "quality.told", "<img src=x>\r\nBcc: x@post.example");
        assertThat(last("eva@post.example").html()).contains("&lt;img src=x>  Bcc");
        tell(eva, "security.net", "192.0.2.1");
        assertThat(last("eva@post.example").subject()).contains("Security");
        APPLICATION.as(eva, () -> {
            mailPreferenceService.choose(
                    Map.of(AccountMailSettings.Topic.ALERTS, AccountMailSettings.Pace.NEVER), Language.ENGLISH);
            return true;
        });
        tell(eva, "quality.told", "unwanted");
        tell(eva, "job.done", "first");
        tell(eva, "part.drawn", "second");
        assertThat(inbox("eva@post.example")).hasSize(4);
        // as after a crash between the two databases
        TestSessions.inTransaction(
                BRAND.id(),
                session -> session.createMutationQuery("update Notification set toMail = 1")
                        .executeUpdate());
        APPLICATION.clock().move(Duration.ofDays(1));
        assertThat(inbox("eva@post.example")).hasSize(5);
        assertThat(last("eva@post.example").plain()).contains("first", "second").doesNotContain("unwanted");
    }

    @Test
    void aMediumAlertComesWithTheDailyMail() {
        reader("kim@post.example");
        APPLICATION.as(
                ADMIN,
                () -> APPLICATION
                        .the(SellerInspectionService.class)
                        .record(new SellerInspection(true, "A web shop", "", "", List.of(), "")));
        assertThat(inbox("kim@post.example")).noneMatch(mail -> mail.plain().contains("Test purchase"));

        APPLICATION.clock().move(Duration.ofDays(1));

        assertThat(last("kim@post.example").plain()).contains("Alert: Test purchase");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "554 5.7.1 Relay access denied",
                "553 5.1.8 Domain not found",
                "530 Authentication required",
                "550 relay not permitted"
            })
    void aWrongSettingAtTheServerLosesNoLetter(String answer) {
        String address = "kept" + answer.substring(0, 3) + "@post.example";
        mailWorker.round();
        mailInvitation(address, Language.ENGLISH);
        server.refuse(answer);
        try {
            assertThat(inbox(address)).isEmpty();
        } finally {
            server.refuse("");
        }
        APPLICATION.clock().move(Duration.ofMinutes(2));
        assertThat(inbox(address)).hasSize(1);
    }

    @Test
    void aServerThatIsDownForADayLosesNothingAndTwoNodesSendNothingTwice() {
        List<String> people = IntStream.range(0, 10)
                .mapToObj(i -> "late" + i + "@post.example")
                .toList();
        server.down(true);
        try {
            people.forEach(address -> mailInvitation(address, Language.ENGLISH));
            for (int hour = 0; hour < 24; hour++) {
                mailWorker.round();
                APPLICATION.clock().move(Duration.ofHours(1));
            }
        } finally {
            server.down(false);
        }
        assertThat(APPLICATION.as(ADMIN, mailPreferenceService::undelivered))
                .extracting(QueuedMail::address)
                .containsAll(people);
        try (ExecutorService nodes = Executors.newFixedThreadPool(2)) {
            nodes.execute(mailWorker::round);
            nodes.execute(mailWorker::round);
        }
        APPLICATION.clock().move(Duration.ofHours(1));
        people.forEach(address -> assertThat(inbox(address)).hasSize(1));
        assertThat(APPLICATION.as(ADMIN, mailPreferenceService::undelivered)).allMatch(QueuedMail::isBounced);
    }

    @Test
    void aLetterThatADeadNodeWasSendingGoesOutBeforeItsLeaseEnds() {
        WebNode dead = new WebNode("e".repeat(32));
        mailInvitation("orphan@post.example", Language.ENGLISH);
        TestSessions.inControlTransaction(Sql.of(
                "UPDATE queued_mail SET lease_holder = ?, due_at = ? WHERE address = 'orphan@post.example'",
                dead.id(),
                WorkKind.MAIL.leaseEnd(APPLICATION.clock().millis()))::update);
        assertThat(inbox("orphan@post.example")).isEmpty();

        TestHeartbeats.watchDie(dead);
        assertThat(inbox("orphan@post.example")).hasSize(1);
    }

    @Test
    void aBounceIsShownToTheOwnAdministratorsOnly() {
        mailInvitation("unknown@post.example", Language.ENGLISH);
        mailWorker.round();
        assertThat(APPLICATION.as(ADMIN, mailPreferenceService::undelivered))
                .anyMatch(mail -> mail.isBounced() && mail.fault().equals("550 no such mailbox"));
        assertThat(BRAND.as(Role.CLERK, mailPreferenceService::undelivered)).isEmpty();
        assertThat(TestOrganisation.operator(APPLICATION).as(Role.OPERATOR, mailPreferenceService::undelivered))
                .isEmpty();
    }

    @Test
    void anApplicantGetsThePageAndTheDecision() {
        BrandApplicationDecisionService brandApplicationDecisionService =
                APPLICATION.the(BrandApplicationDecisionService.class);
        TestOrganisation operators = TestOrganisation.operator(APPLICATION);
        String first = apply();
        operators.as(Role.OPERATOR, () -> brandApplicationDecisionService.decline(first));
        assertThat(last("jana@post.example").subject()).contains("declined");
        String second = apply();
        operators.as(
                Role.OPERATOR,
                () -> brandApplicationDecisionService.propose(
                        second,
                        new AdmissionService.Grant(
                                10,
                                APPLICATION.clock().millis()
                                        + Duration.ofDays(9).toMillis()),
                        true));
        APPLICATION.settle();
        assertThat(last("jana@post.example").subject()).contains("admitted");
        assertThat(APPLICATION
                        .the(ApplicantStatusService.class)
                        .open(last("jana@post.example").secret(), ""))
                .isInstanceOf(ApplicantStatusService.Invited.class);
    }

    private String apply() {
        APPLICATION
                .the(BrandApplicationService.class)
                .apply(
                        new BrandApplicationForm(
                                "Ostwind GmbH", "", "Ostwind", "ostwind.example", "4099002", "Jana", "jana@post", 10),
                        MailRecipient.read("jana@post.example", Language.ENGLISH));
        return APPLICATION
                .the(ApplicantStatusService.class)
                .prove(last("jana@post.example").secret())
                .orElseThrow()
                .application()
                .id();
    }

    @Test
    void onlyOneAddressIsTakenAndOtherMachinesNeedTls() {
        assertThat(List.of(
                        "",
                        "a",
                        "a@b",
                        "a@b.example, c@b.example",
                        "a@b.example\r\nBcc: c@b.example",
                        "a..b@b.example"))
                .allMatch(typed -> MailRecipient.read(typed, Language.ENGLISH).isEmpty());
        assertThat(SmtpTransport.properties(URI.create("smtp://mail.example")))
                .containsEntry("mail.smtp.starttls.required", "true");
        assertThat(SmtpTransport.properties(URI.create("smtps://mail.example")))
                .containsEntry("mail.smtp.ssl.enable", "true");
    }

    @Test
    void aDemoWritesFiles(@TempDir Path folder) throws IOException {
        mailWorker.round();
        mailInvitation("demo@post.example", Language.ENGLISH);
        TestMail.node(MailTransport.into(folder), MailRate.UNLIMITED).round();
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(read(Files.readString(files.findFirst().orElseThrow())).plain())
                    .contains("demo@post.example");
        }
    }

    private static void mailInvitation(String address, Language language) {
        assertThat(APPLICATION.as(
                        ADMIN,
                        () -> APPLICATION
                                .the(TeamService.class)
                                .invite(
                                        address,
                                        address,
                                        Set.of(Role.BRAND_ADMIN),
                                        MailRecipient.read(address, language))))
                .isEqualTo(new TeamService.Done());
    }

    private SignedInUser reader(String address) {
        mailInvitation(address, Language.ENGLISH);
        return join(last(address).secret());
    }

    private static void tell(SignedInUser who, String kind, String argument) {
        StoredEvent source = new StoredEvent(1, "test", UUID.randomUUID().toString(), 0, "{}");
        APPLICATION
                .the(NotificationCreator.class)
                .accounts(
                        BRAND.id(),
                        List.of(who.accountId()),
                        source,
                        new NewNotification(kind, argument, "/console/home.xhtml"));
    }

    private Mail last(String address) {
        return inbox(address).getLast();
    }

    private List<Mail> inbox(String address) {
        APPLICATION.deliverEvents();
        APPLICATION.the(NotificationMailTask.class).run(BRAND.id());
        mailWorker.round();
        return server.to(address).stream().map(MailIT::read).toList();
    }

    /** Each mail has text and HTML, one link, and nothing that loads. */
    private static Mail read(String raw) {
        try {
            MimeMessage message = new MimeMessage(null, new ByteArrayInputStream(raw.getBytes(StandardCharsets.UTF_8)));
            MimeMultipart parts = (MimeMultipart) message.getContent();
            Mail mail =
                    new Mail(message.getSubject(), (String) parts.getBodyPart(0).getContent(), (String)
                            parts.getBodyPart(1).getContent());
            assertThat(mail.subject() + mail.plain())
                    .containsOnlyOnce("https://id.test.example/console/")
                    .doesNotContain("letter.", "notice.");
            assertThat(mail.html()).containsOnlyOnce("<a ").doesNotContain("<img", "url(");
            return mail;
        } catch (MessagingException | IOException e) {
            throw new AssertionError(raw, e);
        }
    }
}
