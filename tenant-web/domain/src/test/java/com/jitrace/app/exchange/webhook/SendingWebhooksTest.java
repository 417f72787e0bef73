package com.jitrace.app.exchange.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.channel.alert.AlertRaisedEvent;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.PasswordLinkService;
import com.jitrace.app.organisation.account.PasswordResetService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.background.TestHeartbeats;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestPeople;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.app.testing.TestReceiver.Call;
import com.jitrace.app.testing.TestSessions;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SendingWebhooksTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation BRAND =
            TestOrganisation.brand(APPLICATION, "Connected").shared();
    private static final AtomicLong ALERTS = new AtomicLong();

    private final Databases databases = APPLICATION.the(Databases.class);
    private final WebhookService webhookService = APPLICATION.the(WebhookService.class);
    private final WebhookLogService webhookLogService = APPLICATION.the(WebhookLogService.class);
    private final TestReceiver receiver = new TestReceiver();
    private final WebhookService.Added hook = add(receiver);

    @AfterEach
    void close() {
        asAdmin(webhookLogService::all)
                .forEach(
                        one -> asAdmin(() -> webhookService.delete(one.webhook().id())));
        receiver.close();
    }

    @Test
    void aReceiverThatIsDownForThreeDaysGetsEachMessageOnce() {
        receiver.answerBy(exchange -> {
            throw new IOException("the connection breaks off");
        });
        List<Long> alerts = new ArrayList<>(List.of(raise(), raise()));
        for (int hour = 1; hour <= 72; hour++) {
            pass(Duration.ofHours(1));
            if (hour % 24 == 0) {
                alerts.add(raise());
            }
        }
        List<Call> failed = receiver.take();
        assertThat(notices()).contains("webhook.failing");

        receiver.answer(200);
        pass(Duration.ofHours(27));
        pass(Duration.ofHours(27));

        List<Call> taken = receiver.take();
        assertThat(alerts(taken)).containsExactlyInAnyOrderElementsOf(alerts);
        assertThat(taken)
                .extracting(call -> call.header("webhook-id"))
                .doesNotHaveDuplicates()
                .contains(failed.getFirst().header("webhook-id"));
        System.out.println("down for 72 hours: " + failed.size() + " failed attempts, then " + taken.size() + " of "
                + alerts.size() + " messages");
    }

    @Test
    void aLongerFailureSwitchesItOffAndLosesNothing() {
        receiver.answer(500);
        long first = raise();
        pass(WebhookRetrySchedule.FAILING_MAX);
        assertGoesOnAfter(Webhook.State.FAILED, first);
    }

    @Test
    void theAnswer410SwitchesItOffAndLosesNothing() {
        receiver.answer(410);
        assertGoesOnAfter(Webhook.State.GONE, raise());
    }

    @Test
    void itStopsWhenItsAdministratorIsDisabled() {
        SignedInUser leaver = BRAND.anotherPerson(Role.BRAND_ADMIN);
        APPLICATION.as(leaver, () -> webhookService.switchOn(hook.id()));
        asAdmin(() -> APPLICATION.the(TeamService.class).disable(leaver.accountId()));
        long alert = raise();
        assertThat(receiver.take()).isEmpty();
        assertGoesOnAfter(Webhook.State.ACCESS_ENDED, alert);
    }

    @Test
    void itStopsWhenItsAccountIsTakenBackFromAnIntruder() {
        SignedInUser robbed = BRAND.anotherPerson(Role.BRAND_ADMIN);
        APPLICATION.as(robbed, () -> webhookService.switchOn(hook.id()));
        pass(Duration.ofSeconds(1));
        var link = (PasswordResetService.Link) TestPeople.inNewSession(
                BRAND.person(Role.BRAND_ADMIN),
                () -> APPLICATION.the(PasswordResetService.class).helpColleague(robbed.accountId()));
        APPLICATION.the(PasswordLinkService.class).choose(link.token(), "seven plain words that nobody else uses");
        assertGoesOnAfter(Webhook.State.ACCESS_ENDED, raise());
    }

    private void assertGoesOnAfter(Webhook.State state, long waiting) {
        assertThat(listed().webhook().state()).isEqualTo(state);
        assertThat(notices()).contains("webhook.switched-off");
        receiver.take();
        receiver.answer(204);
        long meanwhile = raise();
        pass(Duration.ofMinutes(10));
        assertThat(receiver.take()).isEmpty();

        asAdmin(() -> webhookService.switchOn(hook.id()));
        APPLICATION.sendWebhooks();
        assertThat(alerts(receiver.take())).containsExactly(waiting, meanwhile);
    }

    @Test
    void theAnswer429PausesAllMessagesAsLongAsItAsks() {
        receiver.answer(429, Map.of("Retry-After", "3600"));
        List<Long> alerts = List.of(raise(), raise());
        receiver.answer(204);
        pass(Duration.ofMinutes(59));
        assertThat(receiver.take()).hasSize(1);
        pass(Duration.ofMinutes(2));
        assertThat(alerts(receiver.take())).isEqualTo(alerts);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"Thu, 01 Jan 1970 00:10:00 GMT|600", "999999999|86400", "soon|1"})
    void retryAfterIsReadWithinBounds(String header, long seconds) {
        assertThat(WebhookRetrySchedule.ofReceiver(503, Optional.of(header), 0, Instant.EPOCH))
                .hasSeconds(seconds);
    }

    @Test
    void aRefusedMessageHoldsUpNoOtherAndIsGivenUpAfterTenAttempts() {
        receiver.answer(400);
        long refused = raise();
        for (int hours : List.of(1, 1, 1, 3, 6, 11, 16, 22, 27, 27)) {
            receiver.answer(204);
            raise();
            receiver.answer(400);
            pass(Duration.ofHours(hours));
        }
        assertThat(alerts(receiver.take()))
                .hasSize(20)
                .filteredOn(alert -> alert == refused)
                .hasSize(10);
        assertThat(listed().failed()).isEqualTo(1);
        assertThat(notices()).contains("webhook.given-up");

        receiver.answer(204);
        asAdmin(() -> APPLICATION.the(WebhookResendService.class).replayUndelivered(hook.id()));
        APPLICATION.sendWebhooks();
        assertThat(alerts(receiver.take())).containsExactly(refused);
    }

    @Test
    void aSlowReceiverGetsItsMessageOnceAndHoldsUpNoOther() throws Exception {
        CompletableFuture<Boolean> called = new CompletableFuture<>();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        try (TestReceiver other = new TestReceiver()) {
            add(other);
            receiver.answerBy(exchange -> {
                called.complete(true);
                released.join();
                exchange.sendResponseHeaders(204, -1);
            });
            CompletableFuture<Long> alert = CompletableFuture.supplyAsync(SendingWebhooksTest::raise);
            called.get(1, TimeUnit.MINUTES);

            assertThat(APPLICATION.the(WebhookMessageSender.class).sendNext(BRAND.id(), hook.id(), () -> {}))
                    .as("another web node")
                    .isFalse();
            APPLICATION.sendWebhooks();
            assertThat(other.take()).hasSize(1);

            released.complete(true);
            long sent = alert.get(1, TimeUnit.MINUTES);
            pass(Duration.ofMinutes(10));
            assertThat(alerts(receiver.take())).containsExactly(sent);
        } finally {
            released.complete(true);
        }
    }

    @Test
    void aMessageThatADeadNodeWasSendingGoesOutBeforeItsLeaseEnds() {
        WebNode dead = new WebNode("d".repeat(32));
        databases.inTransaction(
                BRAND.id(),
                () -> APPLICATION
                        .the(WebhookMessageQueue.class)
                        .add(hook.id(), new NewWebhookMessage("query.result", "2", "<b/>", Map.of())));
        TestSessions.inTransaction(
                BRAND.id(),
                Sql.of(
                        "UPDATE webhook SET lease_holder = ?, lease_until = ? WHERE id = ?",
                        dead.id(),
                        WorkKind.WEBHOOKS.leaseEnd(APPLICATION.clock().millis()),
                        hook.id())::update);
        APPLICATION.sendWebhooks();
        assertThat(receiver.take()).isEmpty();

        TestHeartbeats.watchDie(dead);
        pass(Duration.ofSeconds(1));
        assertThat(receiver.take()).extracting(call -> call.body()).containsExactly("<b/>");
    }

    @Test
    void aQueuedMessageOutlivesACrashOfItsSender() {
        NewWebhookMessage message =
                new NewWebhookMessage("query.result", "1", "<a/>", Map.of("content-type", "application/xml"));
        WebhookMessageQueue webhookMessageQueue = APPLICATION.the(WebhookMessageQueue.class);
        databases.inTransaction(BRAND.id(), () -> webhookMessageQueue.add(hook.id(), message));
        assertThatThrownBy(() -> APPLICATION.the(WebhookMessageSender.class).sendNext(BRAND.id(), hook.id(), () -> {
                    throw new IllegalStateException("killed");
                }))
                .hasMessage("killed");
        databases.inTransaction(BRAND.id(), () -> webhookMessageQueue.add(hook.id(), message));

        pass(Duration.ofMinutes(10));
        assertThat(receiver.take())
                .extracting(call -> call.header("content-type") + call.body())
                .containsExactly("application/xml<a/>");
    }

    /** The library compares the timestamp with the real time. */
    @Test
    void theReferenceLibraryAcceptsTheSignature() throws Exception {
        Clock real = Clock.systemUTC();
        WebhookSecretStore webhookSecretStore = new WebhookSecretStore(
                databases,
                APPLICATION.the(Keyring.class),
                new SecureRandom(),
                real,
                APPLICATION.the(WebhookRepository.class));
        Webhook webhook = listed().webhook();
        TestReceiver.guard()
                .send(databases.inTransaction(
                        BRAND.id(),
                        () -> webhookSecretStore.signed(
                                webhook,
                                new WebhookMessageRepository.Outgoing(
                                        "msg_1", "{\"name\":\"葡萄酒\"}", Map.of(), 0, ""))));
        Call call = receiver.take().getFirst();

        var library = new com.standardwebhooks.Webhook(hook.secret());
        library.verify(call.body(), call.headers());
        assertThatThrownBy(() -> library.verify(call.body() + " ", call.headers()))
                .isInstanceOf(WebhookVerificationException.class);
    }

    @Test
    void aReplacedSecretSignsForOneMoreDay() throws Exception {
        String next = asAdmin(() -> webhookService.rotateSecret(hook.id())).orElseThrow();
        raise();
        Call early = receiver.take().getFirst();
        assertThat(early.header("webhook-signature"))
                .isEqualTo(signature(next, early) + " " + signature(hook.secret(), early));

        APPLICATION.clock().move(WebhookSecretStore.OVERLAP);
        raise();
        Call late = receiver.take().getFirst();
        assertThat(late.header("webhook-signature")).isEqualTo(signature(next, late));
    }

    @Test
    void eventsWakeNoSenderForAnOrganisationWithoutWebhooks() {
        asAdmin(() -> webhookService.delete(hook.id()));
        APPLICATION.sendWebhooks();
        publish();
        assertThat(APPLICATION.takeTurn(WorkKind.WEBHOOKS)).isFalse();
    }

    private static String signature(String secret, Call call) throws Exception {
        return new com.standardwebhooks.Webhook(secret)
                .sign(call.header("webhook-id"), Long.parseLong(call.header("webhook-timestamp")), call.body());
    }

    private WebhookService.Added add(TestReceiver to) {
        return (WebhookService.Added)
                asAdmin(() -> webhookService.add(new WebhookForm("", to.url(), List.of("alert.*"))));
    }

    private WebhookLogService.Listed listed() {
        return asAdmin(() -> webhookLogService.find(hook.id())).orElseThrow();
    }

    private List<String> notices() {
        return TestSessions.inTransaction(
                BRAND.id(), Sql.of("SELECT kind FROM notice WHERE link LIKE ?", Sql.containing(hook.id()))::texts);
    }

    private static long publish() {
        long alert = ALERTS.incrementAndGet();
        return APPLICATION.the(Databases.class).inTransaction(BRAND.id(), () -> {
            APPLICATION.the(EventPublisher.class).publish(new AlertRaisedEvent(alert, "COPIED_CODE", "WEAK", ""));
            return alert;
        });
    }

    private static long raise() {
        long alert = publish();
        APPLICATION.sendWebhooks();
        return alert;
    }

    private static List<Long> alerts(List<Call> calls) {
        return calls.stream()
                .map(call -> JsonFactory.read(call.body())
                        .getJsonObject("data")
                        .getJsonNumber("alert")
                        .longValue())
                .toList();
    }

    private static void pass(Duration time) {
        APPLICATION.clock().move(time);
        APPLICATION.upkeep();
        APPLICATION.sendWebhooks();
    }

    private static <T> T asAdmin(Supplier<T> work) {
        return BRAND.as(Role.BRAND_ADMIN, work);
    }
}
