package com.jitrace.app.exchange.webhook;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.json.JsonInput;
import com.jitrace.app.outbound.OutboundResponse;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonException;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObjectBuilder;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A chat service that takes messages at a secret address. docs/integrate/webhooks.md names the sources. The names are stored. */
public enum ChatServiceKind {
    SLACK,
    TEAMS,
    WECOM,
    DINGTALK,
    FEISHU;

    /** Whether its groups can ask for signed messages. */
    public boolean signs() {
        return this == DINGTALK || this == FEISHU;
    }

    /** In each service "<" begins a mention, with which a partner's words could call a whole group. Only Slack has an escape for it. */
    String escaped(String text) {
        return this == SLACK
                ? text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
                : text.replace('<', '＜');
    }

    /** @param messages each a sentence, a line break and a link */
    JsonObjectBuilder body(List<String> messages) {
        String text = escaped(String.join("\n\n", messages));
        JsonObjectBuilder body = JsonFactory.object();
        return switch (this) {
            case SLACK -> body.add("text", text).add("mrkdwn", false);
            case TEAMS ->
                body.add("type", "message")
                        .add(
                                "attachments",
                                JsonFactory.array()
                                        .add(JsonFactory.object()
                                                .add("contentType", "application/vnd.microsoft.card.adaptive")
                                                .add("content", card(messages))));
            case WECOM, DINGTALK ->
                body.add("msgtype", "text").add("text", JsonFactory.object().add("content", text));
            case FEISHU ->
                body.add("msg_type", "text").add("content", JsonFactory.object().add("text", text));
        };
    }

    /** A TextRun is not read as Markdown, unlike a TextBlock. */
    private JsonObjectBuilder card(List<String> messages) {
        JsonArrayBuilder blocks = JsonFactory.array();
        for (String message : messages) {
            List<String> lines = message.lines().toList();
            JsonObjectBuilder open =
                    JsonFactory.object().add("type", "Action.OpenUrl").add("url", lines.getLast());
            blocks.add(paragraph(run(lines.getFirst())))
                    .add(paragraph(run(lines.getLast()).add("selectAction", open)));
        }
        return JsonFactory.object()
                .add("type", "AdaptiveCard")
                .add("version", "1.2")
                .add("body", blocks);
    }

    private JsonObjectBuilder run(String text) {
        return JsonFactory.object().add("type", "TextRun").add("text", escaped(text));
    }

    private static JsonObjectBuilder paragraph(JsonObjectBuilder run) {
        return JsonFactory.object()
                .add("type", "RichTextBlock")
                .add("inlines", JsonFactory.array().add(run));
    }

    /** WeCom, DingTalk and Feishu answer errors with status 200, so only the code 0 in the body is a success. */
    boolean refuses(OutboundResponse answer) {
        return this != SLACK && this != TEAMS && answer.isSuccess() && !hasCode(answer, 0);
    }

    /** How long to wait, if the body says that messages come too fast. DingTalk then blocks its robot for ten minutes. */
    Optional<Duration> askedPause(OutboundResponse answer) {
        return switch (this) {
            case SLACK, TEAMS -> Optional.empty();
            case WECOM -> Optional.of(Duration.ofMinutes(1)).filter(pause -> hasCode(answer, 45_009));
            case DINGTALK ->
                Optional.of(Duration.ofMinutes(10))
                        .filter(pause -> hasCode(answer, 130_101) || hasCode(answer, 410_100));
            case FEISHU -> Optional.of(Duration.ofMinutes(1)).filter(pause -> hasCode(answer, 11_232));
        };
    }

    private boolean hasCode(OutboundResponse answer, int code) {
        try {
            JsonInput.check(answer.body());
            return JsonFactory.read(answer.text()).get(this == FEISHU ? "code" : "errcode") instanceof JsonNumber number
                    && number.bigDecimalValue().equals(BigDecimal.valueOf(code));
        } catch (JsonException noCode) {
            return false;
        }
    }
}
