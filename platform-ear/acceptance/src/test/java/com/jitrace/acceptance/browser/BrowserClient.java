package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.jitrace.launcher.process.DeadlinePoller;
import java.time.Duration;
import java.util.List;

/** Calls REST from a desk's page, with its session. Only the browser can resolve the name of a public installation. */
record BrowserClient(Desk desk) {
    private static final Duration FINAL_WITHIN = Duration.ofMinutes(2);
    private static final String FETCH = """
            async ([path, body]) => {
              const headers = {'X-JiTrace': '1', 'Content-Type': 'application/json'};
              const answer = await fetch(path, body ? {method: 'POST', headers, body} : {});
              return [answer.status, await answer.text()];
            }""";

    record Answer(int status, String body) {}

    Answer fetch(String path) {
        return send(path, "");
    }

    JsonElement get(String path) {
        return succeeded(path, fetch(path));
    }

    /** Posts below {@code /api/v1/}. The body has single quotes in place of double ones, and takes these values. */
    JsonObject post(String path, String body, Object... values) {
        JsonElement answer = succeeded(path, send("/api/v1/" + path, String.format(body.replace('\'', '"'), values)));
        return answer.isJsonObject() ? answer.getAsJsonObject() : new JsonObject();
    }

    /** Posts, and waits until the organisation has no job or submission pending. */
    JsonObject record(String path, String body, Object... values) {
        JsonObject answer = post(path, body, values);
        assertThat(DeadlinePoller.await(
                        FINAL_WITHIN,
                        () -> !get("/api/v1/jobs").toString().matches(".*\"state\":\"(WAITING|RUNNING)\".*")
                                && !get("/api/v1/submissions").toString().contains("\"WAITING\"")))
                .as(path)
                .isTrue();
        return answer;
    }

    private Answer send(String path, String body) {
        List<?> answer = (List<?>) desk.page().evaluate(FETCH, List.of(path, body));
        return new Answer(
                ((Number) answer.getFirst()).intValue(), answer.getLast().toString());
    }

    private static JsonElement succeeded(String path, Answer answer) {
        assertThat(answer.status()).as(path + ": " + answer.body()).isBetween(200, 204);
        return JsonParser.parseString(answer.body());
    }
}
