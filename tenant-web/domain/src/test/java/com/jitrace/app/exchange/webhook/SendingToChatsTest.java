package com.jitrace.app.exchange.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.mail.MailSettings;
import com.jitrace.app.organisation.notification.Notification;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.NotificationTopic;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.quality.FaultSeverity;
import com.jitrace.app.supply.quality.QualityNoticeReceivedEvent;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.Language;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SendingToChatsTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation BRAND =
            TestOrganisation.brand(APPLICATION, "Chatting").shared();
    private static final AtomicLong KEYS = new AtomicLong();
    private static final NotificationRecipients STAFF = NotificationRecipients.roles(Role.BRAND_ADMIN, Role.BRAND_USER);
    private static final String LINK = "/console/home.xhtml";

    private final WebhookService webhookService = APPLICATION.the(WebhookService.class);
    private final WebhookLogService webhookLogService = APPLICATION.the(WebhookLogService.class);
    private final String site = APPLICATION.the(MailSettings.class).site();
    private final List<TestChat> chats = new ArrayList<>();
    private String id = "";

    @AfterEach
    void close() {
        asAdmin(webhookLogService::all)
                .forEach(
                        one -> asAdmin(() -> webhookService.delete(one.webhook().id())));
        chats.forEach(TestChat::close);
    }

    @ParameterizedTest
    @EnumSource
    void aNotificationAppearsOnceWithItsLinkInTheChosenLanguage(ChatServiceKind format) {
        TestChat chat = add(format, Language.CHINESE);
        StoredEvent event = event();
        for (int delivery = 0; delivery < 2; delivery++) {
            APPLICATION
                    .the(NotificationCreator.class)
                    .send(BRAND.id(), event, STAFF.get("quality.told", "Kugel · L7", LINK));
            pass(ChatCredentials.PAUSE);
        }
        assertThat(chat.take()).containsExactly("[JiTrace] 供应商的质量通知：Kugel · L7\n" + site + LINK);
        assertThat(states()).containsExactly(WebhookLogEntry.State.DELIVERED);
    }

    @ParameterizedTest
    @EnumSource
    void aPartnersWordsCallNobodyAndBeginNoLine(ChatServiceKind format) {
        TestChat chat = add(format, Language.ENGLISH);
        tell("<!channel> <@all>\n<at user_id=\"all\"></at> &lt;");
        APPLICATION.sendWebhooks();
        String text = chat.take().getFirst();
        assertThat(text)
                .doesNotContain("<")
                .hasLineCount(2)
                .contains(format == ChatServiceKind.SLACK ? "&amp;lt;" : "＜@all>");
    }

    @ParameterizedTest
    @EnumSource
    void aRefusedMessageIsLoggedWithoutTheAddressAndSentAfterTheRepair(ChatServiceKind format) {
        TestChat chat = add(format, Language.ENGLISH);
        chat.token = "the-robot-was-replaced";
        tell("L8");
        APPLICATION.sendWebhooks();
        WebhookAttempt refused = log().getFirst().attempts().getFirst();
        assertThat(refused.succeeded()).isFalse();
        assertThat(refused.answer()).contains("…").doesNotContain(TestChat.TOKEN);
        assertThat(states()).containsExactly(WebhookLogEntry.State.PENDING);

        APPLICATION.clock().move(Duration.ofHours(2));
        assertThat(asAdmin(() -> webhookService.change(id, form(chat, chat.url(), Language.ENGLISH))))
                .isEmpty();
        APPLICATION.sendWebhooks();
        assertThat(chat.take()).singleElement().asString().contains("L8");
    }

    @ParameterizedTest
    @EnumSource
    void aServiceThatSaysTooFastIsLeftAloneAndThenGetsEverything(ChatServiceKind format) {
        TestChat chat = add(format, Language.ENGLISH);
        chat.tooFast = true;
        tell("first");
        APPLICATION.sendWebhooks();
        chat.tooFast = false;
        tell("second");
        pass(Duration.ofMinutes(format == ChatServiceKind.DINGTALK ? 10 : 1).minusSeconds(1));
        assertThat(chat.calls()).isEqualTo(1);
        pass(Duration.ofSeconds(1));
        assertThat(chat.take()).singleElement().asString().contains("first", "second");
    }

    @Test
    void dingTalksOtherCodeForTooFastPausesToo() {
        TestChat chat = add(ChatServiceKind.DINGTALK, Language.ENGLISH);
        chat.dingTalkTooFastCode = 410_100;
        chat.tooFast = true;
        tell("first");
        APPLICATION.sendWebhooks();
        chat.tooFast = false;

        pass(Duration.ofMinutes(10).minusSeconds(1));
        assertThat(chat.calls()).isEqualTo(1);
        pass(Duration.ofSeconds(1));
        assertThat(chat.take()).singleElement().asString().contains("first");
    }

    @Test
    void aRefusedSentenceDoesNotTakeItsNeighboursAlong() {
        TestChat chat = add(ChatServiceKind.DINGTALK, Language.ENGLISH);
        List.of("before", TestChat.UNSAFE_LINK, "after").forEach(SendingToChatsTest::tell);
        APPLICATION.sendWebhooks();
        assertThat(chat.calls()).isEqualTo(1);

        tell("later");
        for (int turn = 0; turn < 4; turn++) {
            pass(Duration.ofSeconds(6));
        }

        assertThat(String.join("\n", chat.take())).contains("before", "after", "later");
        assertThat(states()).containsOnlyOnce(WebhookLogEntry.State.PENDING);
    }

    @Test
    void aQuietTeamsChatGetsASignOfLifeAfterFourWeeks() {
        TestChat slack = add(ChatServiceKind.SLACK, Language.ENGLISH);
        TestChat teams = add(ChatServiceKind.TEAMS, Language.ENGLISH);
        passWithUpkeep(Duration.ofDays(2));
        tell("L12");
        APPLICATION.sendWebhooks();
        teams.take();

        passWithUpkeep(Duration.ofDays(27));
        assertThat(teams.take()).isEmpty();
        passWithUpkeep(Duration.ofDays(1));
        passWithUpkeep(Duration.ofHours(1));
        assertThat(teams.take()).singleElement().asString().contains("still connected");
        assertThat(slack.calls()).isEqualTo(1);
    }

    private static void passWithUpkeep(Duration time) {
        APPLICATION.clock().move(time);
        APPLICATION.upkeep();
        APPLICATION.sendWebhooks();
    }

    @Test
    void aBacklogIsMergedInItsOrderAndPaced() {
        TestChat chat = add(ChatServiceKind.WECOM, Language.CHINESE);
        List<String> lots =
                IntStream.range(0, 40).mapToObj(lot -> "批号<" + lot + "号").toList();
        lots.forEach(SendingToChatsTest::tell);
        APPLICATION.sendWebhooks();
        pass(ChatCredentials.PAUSE.minusMillis(1));
        assertThat(chat.calls()).isEqualTo(1);
        for (int turn = 0; turn < 4; turn++) {
            pass(ChatCredentials.PAUSE);
        }
        List<String> messages = chat.take();
        assertThat(messages).hasSizeBetween(2, 4).hasSize(chat.calls());
        assertThat(String.join("", messages).replace('＜', '<')).containsSubsequence(lots);
        assertThat(states()).hasSize(40).containsOnly(WebhookLogEntry.State.DELIVERED);
    }

    @Test
    void onlyChosenTopicsForGroupsOfThisOrganisationAreSent() {
        TestChat all = add(ChatServiceKind.SLACK, Language.ENGLISH);
        TestChat supply = new TestChat(ChatServiceKind.WECOM, APPLICATION.clock());
        chats.add(supply);
        asAdmin(() -> webhookService.add(new ChatWebhookForm(
                "",
                supply.url(),
                "",
                new ChatSettings(ChatServiceKind.WECOM, Language.ENGLISH, List.of(NotificationTopic.SUPPLY)))));
        send(NotificationRecipients.person(BRAND.person(Role.BRAND_ADMIN).accountId())
                .get("quality.answered", "personal", LINK));
        send(STAFF.get("security.end", "security", LINK));
        send(STAFF.get("ownkey.lost", "", LINK));
        send(STAFF.get(Notification.DAILY_ALERT, "COPIED_CODE daily", LINK));
        APPLICATION
                .the(NotificationCreator.class)
                .send(TestOrganisation.operator(APPLICATION).id(), event(), STAFF.get("quality.told", "foreign", LINK));
        tell("quality");
        send(STAFF.get("despatch.differs", "DN-1", LINK));
        APPLICATION.sendWebhooks();
        assertThat(log()).extracting(WebhookLogEntry::type).containsExactly("despatch.differs", "quality.told");
        assertThat(all.take()).hasSize(1);
        assertThat(supply.take()).containsExactly("[JiTrace] Goods and data of despatch DN-1 differ.\n" + site + LINK);
    }

    @Test
    void aCriticalNoticeSaysSoAndAnOlderEventHasNoSeverity() {
        TestChat chat = add(ChatServiceKind.FEISHU, Language.ENGLISH);
        APPLICATION.the(Databases.class).inTransaction(BRAND.id(), () -> {
            APPLICATION
                    .the(EventPublisher.class)
                    .publish(new QualityNoticeReceivedEvent("a".repeat(32), "Kugel", "L9", FaultSeverity.CRITICAL));
            APPLICATION
                    .the(EventPublisher.class)
                    .publish(new QualityNoticeReceivedEvent("b".repeat(32), "Kugel", "L10", null));
            return true;
        });
        APPLICATION.deliverEvents();
        APPLICATION.sendWebhooks();
        pass(ChatCredentials.PAUSE);
        assertThat(String.join("\n", chat.take()))
                .contains(
                        "[JiTrace] Critical: Quality notice from a supplier: Kugel · L9",
                        "[JiTrace] Quality notice from a supplier: Kugel · L10");
    }

    @Test
    void whatComesWhileItIsOffIsSentAfterwards() {
        TestChat chat = add(ChatServiceKind.TEAMS, Language.ENGLISH);
        asAdmin(() -> webhookService.switchOff(id));
        tell("L11");
        pass(Duration.ofMinutes(1));
        assertThat(chat.calls()).isZero();
        asAdmin(() -> webhookService.switchOn(id));
        APPLICATION.sendWebhooks();
        assertThat(chat.take()).singleElement().asString().contains("L11");
    }

    @ParameterizedTest
    @EnumSource(names = {"DINGTALK", "FEISHU"})
    void aChangeKeepsAddressAndSecretUnlessTheAddressIsNew(ChatServiceKind format) {
        TestChat chat = add(format, Language.ENGLISH);
        ChatSettings chinese = form(chat, "", Language.CHINESE).settings();
        assertThat(asAdmin(() -> webhookService.change(id, new ChatWebhookForm("质量群", "", "", chinese))))
                .isEmpty();
        assertThat(test().succeeded()).isTrue();
        assertThat(chat.take())
                .singleElement()
                .asString()
                .contains("测试消息", site + "/console/connections.xhtml?id=" + id);

        assertThat(asAdmin(() -> webhookService.change(id, new ChatWebhookForm("质量群", chat.url(), "", chinese))))
                .isEmpty();
        assertThat(test()).satisfies(attempt -> {
            assertThat(attempt.status()).isEqualTo(200);
            assertThat(attempt.failure()).isEqualTo("webhook.chat-refused");
            assertThat(attempt.answer()).contains("sign");
        });
    }

    @Test
    void theDatabaseHoldsNeitherAddressNorSecretInClear() {
        add(ChatServiceKind.DINGTALK, Language.ENGLISH);
        String stored = TestSessions.inTransaction(
                        BRAND.id(),
                        Sql.of(
                                "SELECT CONCAT_WS(' ', label, url, types, CONVERT(CONVERT(chat_wrapped_access USING latin1) USING utf8mb4) COLLATE utf8mb4_unicode_ci) FROM webhook WHERE id = ?",
                                id)::texts)
                .getFirst();
        assertThat(stored).contains("127.0.0.1").doesNotContain(TestChat.TOKEN, TestChat.SECRET, "robot");
    }

    private TestChat add(ChatServiceKind format, Language language) {
        TestChat chat = new TestChat(format, APPLICATION.clock());
        chats.add(chat);
        id = ((WebhookService.Added) asAdmin(() -> webhookService.add(form(chat, chat.url(), language)))).id();
        return chat;
    }

    private static ChatWebhookForm form(TestChat chat, String url, Language language) {
        return new ChatWebhookForm(
                "",
                url,
                chat.format.signs() ? TestChat.SECRET : "",
                new ChatSettings(chat.format, language, List.of(NotificationTopic.values())));
    }

    private WebhookAttempt test() {
        return asAdmin(() -> APPLICATION.the(WebhookResendService.class).test(id))
                .orElseThrow();
    }

    private List<WebhookLogEntry> log() {
        return asAdmin(() -> webhookLogService
                .log(id, Optional.empty(), ListQuery.FIRST_PAGE)
                .rows());
    }

    private List<WebhookLogEntry.State> states() {
        return log().stream().map(WebhookLogEntry::state).toList();
    }

    private static void tell(String about) {
        send(STAFF.get("quality.told", about, LINK));
    }

    private static void send(Notifier.Message message) {
        APPLICATION.the(NotificationCreator.class).send(BRAND.id(), event(), message);
    }

    private static StoredEvent event() {
        return new StoredEvent(0, "chat.test", Long.toString(KEYS.incrementAndGet()), 0, "{}");
    }

    private static void pass(Duration time) {
        APPLICATION.clock().move(time);
        APPLICATION.the(DueWebhookTask.class).run(BRAND.id());
        APPLICATION.sendWebhooks();
    }

    private static <T> T asAdmin(Supplier<T> work) {
        return BRAND.as(Role.BRAND_ADMIN, work);
    }
}
