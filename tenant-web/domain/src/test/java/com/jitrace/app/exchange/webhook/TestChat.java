package com.jitrace.app.exchange.webhook;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.testing.TestReceiver;
import com.sun.net.httpserver.HttpExchange;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One group of a chat service on the loopback address. It checks and answers as the sources in docs/integrate/webhooks.md describe. */
final class TestChat implements AutoCloseable {
    static final String TOKEN = "693a91f6-7f2c-4bc4-97a0-0ec2sifa5aaa";
    static final String SECRET = "SEC0123456789abcdef";
    static final String UNSAFE_LINK = "unsafe.example";
    private static final int WECOM_BYTES_MAX = 2_048;

    final ChatServiceKind format;
    volatile boolean tooFast;
    volatile String token = TOKEN;
    volatile int dingTalkTooFastCode = 130_101;
    private final Clock clock;
    private final TestReceiver receiver = new TestReceiver();
    private final List<String> shown = new CopyOnWriteArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();

    TestChat(ChatServiceKind format, Clock clock) {
        this.format = format;
        this.clock = clock;
        receiver.answerBy(this::answer);
    }

    String url() {
        return receiver.url()
                + switch (format) {
                    case SLACK -> "/services/T00000000/B00000000/";
                    case TEAMS -> "/triggers/manual/paths/invoke?api-version=1&sp=%2Ftriggers%2Fmanual%2Frun&sig=";
                    case WECOM -> "/cgi-bin/webhook/send?key=";
                    case DINGTALK -> "/robot/send?access_token=";
                    case FEISHU -> "/open-apis/bot/v2/hook/";
                }
                + token;
    }

    /** The messages that have appeared in the group since the last call. */
    List<String> take() {
        List<String> taken = List.copyOf(shown);
        shown.clear();
        return taken;
    }

    int calls() {
        return calls.get();
    }

    private record Answer(int status, String body) {}

    private void answer(HttpExchange exchange) throws IOException {
        calls.incrementAndGet();
        TestReceiver.Call call = receiver.take().getFirst();
        JsonObject body = JsonFactory.read(call.body());
        String address = exchange.getRequestURI().toString();
        Answer answer;
        if (!call.header("content-type").startsWith("application/json")) {
            answer = new Answer(415, "unsupported");
        } else if (!address.contains(token)) {
            answer = unknown(address);
        } else if (tooFast) {
            exchange.getResponseHeaders()
                    .putAll(
                            format == ChatServiceKind.SLACK || format == ChatServiceKind.TEAMS
                                    ? Map.of("Retry-After", List.of("60"))
                                    : Map.of());
            answer = tooFast();
        } else {
            answer = show(body, address);
        }
        byte[] bytes = answer.body().getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(answer.status(), bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    /** Each quotes the address, as a proxy's error page may. */
    private Answer unknown(String address) {
        return switch (format) {
            case SLACK -> new Answer(404, "no_service " + address);
            case TEAMS ->
                new Answer(401, "{\"error\":{\"code\":\"AuthorizationFailed\",\"message\":\"" + address + "\"}}");
            case WECOM -> coded(93_000, "invalid webhook url " + address);
            case DINGTALK -> coded(300_001, "token is not exist " + address);
            case FEISHU -> coded(19_001, "incoming webhook access token invalid " + address);
        };
    }

    private Answer tooFast() {
        return switch (format) {
            case SLACK, TEAMS -> new Answer(429, "rate_limited");
            case WECOM -> coded(45_009, "api freq out of limit");
            case DINGTALK -> coded(dingTalkTooFastCode, "send too fast, exceed 20 times per minute");
            case FEISHU -> coded(11_232, "frequency limited");
        };
    }

    private Answer show(JsonObject body, String address) {
        if (format.signs() && !isSigned(body, address)) {
            return format == ChatServiceKind.DINGTALK
                    ? coded(310_000, "sign not match")
                    : coded(19_021, "sign match fail");
        }
        String text = switch (format) {
            case SLACK -> body.getString("text");
            case TEAMS ->
                card(typed(body, "type", "message").getJsonArray("attachments").getJsonObject(0));
            case WECOM, DINGTALK ->
                typed(body, "msgtype", "text").getJsonObject("text").getString("content");
            case FEISHU ->
                typed(body, "msg_type", "text").getJsonObject("content").getString("text");
        };
        if (format == ChatServiceKind.WECOM && text.getBytes(StandardCharsets.UTF_8).length > WECOM_BYTES_MAX) {
            return coded(40_058, "content exceed max length");
        }
        if (format == ChatServiceKind.DINGTALK && text.contains(UNSAFE_LINK)) {
            return coded(430_101, "含有不安全的外链");
        }
        shown.add(text);
        return switch (format) {
            case SLACK -> new Answer(200, "ok");
            case TEAMS -> new Answer(202, "");
            case WECOM, DINGTALK, FEISHU -> coded(0, "ok");
        };
    }

    private static String card(JsonObject attachment) {
        JsonObject card = typed(attachment, "contentType", "application/vnd.microsoft.card.adaptive")
                .getJsonObject("content");
        return typed(card, "type", "AdaptiveCard").getJsonArray("body").getValuesAs(JsonObject.class).stream()
                .map(block -> typed(block, "type", "RichTextBlock")
                        .getJsonArray("inlines")
                        .getJsonObject(0))
                .map(run -> typed(run, "type", "TextRun").getString("text"))
                .collect(Collectors.joining("\n"));
    }

    /** Breaks the connection off for a body of another type. */
    private static JsonObject typed(JsonObject object, String key, String type) {
        if (!type.equals(object.getString(key, ""))) {
            throw new IllegalArgumentException(key + " is not " + type + ": " + object);
        }
        return object;
    }

    private boolean isSigned(JsonObject body, String address) {
        if (format == ChatServiceKind.FEISHU) {
            String seconds = body.getString("timestamp", "0");
            return isRecent(Long.parseLong(seconds) * 1_000)
                    && hmac(seconds + "\n" + SECRET, "").equals(body.getString("sign", ""));
        }
        Matcher query = Pattern.compile("&timestamp=([0-9]+)&sign=([^&]+)$").matcher(address);
        return query.find()
                && isRecent(Long.parseLong(query.group(1)))
                && hmac(SECRET, query.group(1) + "\n" + SECRET)
                        .equals(URLDecoder.decode(query.group(2), StandardCharsets.UTF_8));
    }

    private boolean isRecent(long millis) {
        return Math.abs(clock.millis() - millis) <= Duration.ofHours(1).toMillis();
    }

    private static String hmac(String key, String data) {
        return WebhookSecretStore.hmac(key.getBytes(StandardCharsets.UTF_8), data);
    }

    private Answer coded(int code, String message) {
        return new Answer(
                200,
                (format == ChatServiceKind.FEISHU
                                ? "{\"code\":%d,\"data\":{},\"msg\":\"%s\"}"
                                : "{\"errcode\":%d,\"errmsg\":\"%s\"}")
                        .formatted(code, message));
    }

    @Override
    public void close() {
        receiver.close();
    }
}
