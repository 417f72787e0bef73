package com.jitrace.app.web.rest.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.webhook.WebhookService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An administrator connects a receiver by REST. */
@Tag("deep-rest")
class WebhooksIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();
    private static final ApiClient ADMIN = BRAND.admin;

    private final TestReceiver receiver = new TestReceiver();
    private final Body form = Body.of("url", receiver.url()).and("types", List.of("entry.release"));
    private final String path =
            "webhooks/" + ADMIN.post("webhooks", form).expect(201).object().getString("id");

    @AfterEach
    void close() {
        ADMIN.list("webhooks").stream()
                .filter(one -> one.getString("url").startsWith(receiver.url().replace("hook", "")))
                .forEach(one ->
                        ADMIN.send("DELETE", "webhooks/" + one.getString("id")).expect(204));
        receiver.close();
    }

    @Test
    void aReleaseIsSentOnceAndAgainOnlyByAReplay() {
        Batch wine = BRAND.released(BRAND.product("Announced wine"), 3);
        List<TestReceiver.Call> calls = sent();
        assertThat(calls).hasSize(1);
        assertThat(calls.getFirst().body()).contains("\"type\":\"entry.release\"", wine.ref() + "/0-2");
        String id = calls.getFirst().header("webhook-id");
        assertThat(ADMIN.list(path + "/deliveries?state=DELIVERED"))
                .extracting(one -> one.getString("id"))
                .containsExactly(id);

        BRAND.assertRebuildsTheSame();
        ADMIN.post(path + "/replays", Body.EMPTY).expect(200);
        ADMIN.post(path + "/replays", Body.of("until", 1)).expect(200);
        assertThat(sent()).isEmpty();
        for (Body replay : List.of(Body.of("message", id), Body.of("from", 1))) {
            ADMIN.post(path + "/replays", replay).expect(200);
            assertThat(sent())
                    .extracting(call -> call.header("webhook-id") + call.body())
                    .containsExactly(id + calls.getFirst().body());
        }
    }

    @Test
    void aTestTellsWhatTheReceiverAnsweredAndIsNotRepeated() {
        receiver.answerBy(exchange -> {
            exchange.sendResponseHeaders(401, 0);
            exchange.getResponseBody().write("no".repeat(5_000).getBytes(StandardCharsets.UTF_8));
        });
        JsonObject attempt = ADMIN.post(path + "/tests", Body.EMPTY).expect(200).object();
        assertThat(attempt.getInt("status")).isEqualTo(401);
        assertThat(attempt.getString("answer")).hasSize(1_024);
        ADMIN.post(path + "/replays", Body.EMPTY).expect(200);
        assertThat(sent()).hasSize(1);
    }

    @Test
    void aChatIsAddedTestedAndChangedWithoutItsAddressComingBack() {
        Body chat = Body.of("url", receiver.url() + "?access_token=0123456789abcdef")
                .and("format", "DINGTALK");
        String chatPath = "webhooks/"
                + ADMIN.post(
                                "webhooks",
                                chat.and("signingSecret", "SEC0123456789").and("language", "zh-CN"))
                        .expect(201)
                        .object()
                        .getString("id");
        JsonObject read = ADMIN.read(chatPath);
        assertThat(read.toString())
                .contains("NOTIFICATIONS", "DINGTALK", "zh-CN", "ALERTS")
                .doesNotContain("0123456789", "access_token");

        assertThat(ADMIN.post(chatPath, chat.and("url", read.getString("url")).and("topics", List.of("QUALITY")))
                        .expect(200)
                        .text())
                .contains("[\"QUALITY\"]");
        receiver.answerBy(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            String code =
                    exchange.getRequestURI().getQuery().matches("access_token=0123456789abcdef&timestamp=.+&sign=.+")
                            ? "0"
                            : "310000";
            exchange.getResponseBody().write(("{\"errcode\":" + code + "}").getBytes(StandardCharsets.UTF_8));
        });
        assertThat(ADMIN.post(chatPath + "/tests", Body.EMPTY)
                        .expect(200)
                        .object()
                        .getBoolean("succeeded"))
                .isTrue();
        assertThat(sent().getFirst().body()).contains("This is a test");

        ADMIN.post(chatPath, chat).expect(200);
        assertThat(ADMIN.post(chatPath + "/tests", Body.EMPTY).expect(200).text())
                .contains("\"succeeded\":false", "webhook.chat-refused");
        assertThat(ADMIN.post(chatPath, form).faults()).containsExactly("webhook.format-fixed");
        assertThat(ADMIN.post(path, chat).faults()).containsExactly("webhook.format-fixed");
        assertThat(ADMIN.post(chatPath + "/secrets", Body.EMPTY).faults()).containsExactly("webhook.no-own-secret");
    }

    @Test
    void theFaultsOfAChatAreNamed() {
        Body chat = Body.of("url", receiver.url()).and("format", "SLACK");
        assertThat(ADMIN.post("webhooks", chat.and("url", "")).faults()).containsExactly("outbound.malformed");
        assertThat(ADMIN.post("webhooks", chat.and("topics", List.of())).faults())
                .containsExactly("webhook.no-topics");
        assertThat(ADMIN.post("webhooks", chat.and("signingSecret", "SEC1")).faults())
                .containsExactly("webhook.no-signature");
        assertThat(ADMIN.post("webhooks", chat.and("format", "FEISHU").and("signingSecret", "two words"))
                        .faults())
                .containsExactly("webhook.signing-secret-form");
        for (Body wrong : List.of(
                chat.and("format", "IRC"),
                chat.and("topics", List.of("SECURITY")),
                chat.and("language", "de"),
                chat.and("types", List.of("alert.*")),
                form.and("topics", List.of("ALERTS")))) {
            ADMIN.post("webhooks", wrong).expect(400);
        }
        IntStream.range(1, WebhookService.WEBHOOKS_MAX)
                .forEach(more -> ADMIN.post("webhooks", chat).expect(201));
        assertThat(ADMIN.post("webhooks", chat).faults()).containsExactly("webhook.too-many");
    }

    @Test
    void aSecretIsShownOnce() {
        ApiClient repeating = ADMIN.with("Idempotency-Key", path.substring("webhooks/".length()));
        assertThat(repeating.post(path + "/secrets", Body.EMPTY).expect(201).text())
                .contains("whsec_");
        assertThat(repeating.post(path + "/secrets", Body.EMPTY).text()
                        + ADMIN.get(path).text())
                .doesNotContain("whsec_");
    }

    @Test
    void faultsAreNamedAndChangeNothing() {
        assertThat(ADMIN.post(path, form.and("url", "erp")).faults()).containsExactly("outbound.malformed");
        assertThat(ADMIN.post(path, form.and("types", List.of("private.*"))).faults())
                .containsExactly("webhook.types-form");
        assertThat(ADMIN.read(path).getString("url")).isEqualTo(receiver.url());
        ADMIN.post(path + "/disablings", Body.EMPTY).expect(204);
        assertThat(ADMIN.post(path, form.and("label", "仓库")).expect(200).text()).contains("仓库", "\"OFF\"");
        IntStream.range(1, WebhookService.WEBHOOKS_MAX)
                .forEach(more -> ADMIN.post("webhooks", form).expect(201));
        assertThat(ADMIN.post("webhooks", form).faults()).containsExactly("webhook.too-many");
    }

    @Test
    void onlyItsOwnAdministratorsReachIt() {
        ApiClient stranger = BRAND.partner().distributor;
        for (String step : List.of("", "/enablings", "/disablings", "/secrets", "/tests", "/replays")) {
            stranger.post(path + step, step.isEmpty() ? form : Body.EMPTY).expect(404);
        }
        stranger.get(path).expect(404);
        stranger.get(path + "/deliveries").expect(404);
        stranger.send("DELETE", path).expect(404);
        BRAND.user.get(path).expect(403);
        BRAND.partner().supplier.post("webhooks", form).expect(403);
    }

    private List<TestReceiver.Call> sent() {
        APPLICATION.sendWebhooks();
        return receiver.take();
    }
}
