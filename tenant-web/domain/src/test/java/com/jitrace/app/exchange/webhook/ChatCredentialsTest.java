package com.jitrace.app.exchange.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.outbound.OutboundResponse;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChatCredentialsTest {
    private static final Instant NOW = Instant.ofEpochMilli(1_798_361_000_123L);
    private static final List<String> MESSAGE = List.of("Hello\nhttps://trace.example/console/");

    /** The expected values were computed with Python's hmac module. */
    @Test
    void signaturesFollowTheServicesRecipes() {
        assertThat(access(ChatServiceKind.DINGTALK).request(MESSAGE, NOW).address())
                .hasToString(
                        "https://chat.example/send?access_token=abc&timestamp=1798361000123&sign=JKzvufenhQBURMk5KngtCV0iuqPRV9EJVNOUyobx0y4%3D");
        JsonObject body = JsonFactory.read(
                new String(access(ChatServiceKind.FEISHU).request(MESSAGE, NOW).body(), StandardCharsets.UTF_8));
        assertThat(body.getString("timestamp")).isEqualTo("1798361000");
        assertThat(body.getString("sign")).isEqualTo("KznRbVi/Oo9aY/ygxLA6nEloX4EWIGlfqwPTaTHHa28=");
    }

    @Test
    void slackFormatsNothingAndTeamsOpensTheLink() {
        assertThat(ChatServiceKind.SLACK.body(MESSAGE).build().getBoolean("mrkdwn"))
                .isFalse();
        assertThat(ChatServiceKind.TEAMS.body(MESSAGE).build().toString())
                .contains("\"selectAction\":{\"type\":\"Action.OpenUrl\",\"url\":\"https://trace.example/console/\"}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "ok",
                "<html>Sign in to the network</html>",
                "[]",
                "{}",
                "{\"errcode\":\"0\"}",
                "{\"errcode\":0.5}",
                "{\"code\":0}",
                "{\"errcode\":0"
            })
    void onlyTheCodeZeroIsASuccess(String body) {
        assertThat(ChatServiceKind.WECOM.refuses(
                        new OutboundResponse(200, Map.of(), body.getBytes(StandardCharsets.UTF_8))))
                .isTrue();
    }

    @Test
    void itsTextHasNoSecret() {
        assertThat(access(ChatServiceKind.DINGTALK)).hasToString("DINGTALK https://chat.example/…");
    }

    private static ChatCredentials access(ChatServiceKind format) {
        return new ChatCredentials(format, "https://chat.example/send?access_token=abc", TestChat.SECRET);
    }
}
