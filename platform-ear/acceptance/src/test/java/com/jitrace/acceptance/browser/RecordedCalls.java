package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.Release.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.jitrace.launcher.process.DeadlinePoller;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Repeats REST calls that were recorded from a release running on its own released data, and compares the answers. They may have new fields, but
 * no missing or changed ones; the sentences of problems are not compared.
 *
 * <p>A line of {@code rest-answers-<release>.jsonl} has the role ({@code as}), the {@code call} with its {@code body} and {@code type}, and the
 * recorded {@code status}, beginning of the {@code location}, and {@code answer}. {@code keep} names values, by regular expressions over the
 * answer, for which <code>${name}</code> stands from then on. A call with {@code until} is repeated until its answer matches. "?" stands for what
 * differs from run to run: times, new ids and hashes.
 */
final class RecordedCalls {
    private static final Duration CERTIFIED_WITHIN = Duration.ofSeconds(60);
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");
    private static final JsonPrimitive ANYTHING = new JsonPrimitive("?");

    private final Map<String, Caller> byRole;
    private final Map<String, String> kept = new HashMap<>();
    private final List<String> differences = new ArrayList<>();

    RecordedCalls(Caller anybody, Map<String, Caller> programs) {
        byRole = new HashMap<>(programs);
        byRole.put("anybody", anybody);
    }

    void getTheirAnswersAgain(String release) throws IOException {
        try (InputStream file = RecordedCalls.class.getResourceAsStream("/rest-answers-" + release + ".jsonl")) {

            List<String> lines = new String(
                            Objects.requireNonNull(file, release).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            lines.forEach(this::repeat);
            assertThat(differences).isEmpty();
            System.out.println("released-data: " + release + ": " + lines.size() + " recorded calls get their answers");
        }
    }

    private void repeat(String line) {
        JsonObject step = Phone.json(filled(line));
        Caller caller = Objects.requireNonNull(byRole.get(text(step, "as")));
        AtomicReference<HttpResponse<String>> last = new AtomicReference<>();
        DeadlinePoller.await(CERTIFIED_WITHIN, () -> isReady(step, last.updateAndGet(before -> send(caller, step))));
        HttpResponse<String> answer = Objects.requireNonNull(last.get());
        assertThat(answer.statusCode())
                .as("%s: %s, after the differences %s", text(step, "call"), answer.body(), differences)
                .isEqualTo(step.get("status").getAsInt());
        if (step.has("keep")) {
            step.getAsJsonObject("keep").asMap().forEach((name, pattern) -> keep(name, pattern.getAsString(), answer));
        }
        compare(Phone.json(filled(line)), answer);
        awaitSubmissions(caller, answer);
    }

    private static HttpResponse<String> send(Caller caller, JsonObject step) {
        String[] verbAndPath = text(step, "call").split(" ", 2);
        boolean file = step.has("type");
        String body = file ? text(step, "body") : Objects.toString(step.get("body"), "");
        return caller.call(
                verbAndPath[0], "/api/v1" + verbAndPath[1], file ? text(step, "type") : "application/json", body);
    }

    private static boolean isReady(JsonObject step, HttpResponse<String> answer) {
        return !step.has("until")
                || Pattern.compile(text(step, "until")).matcher(answer.body()).find();
    }

    private void keep(String name, String pattern, HttpResponse<String> answer) {
        Matcher value = Pattern.compile(pattern).matcher(answer.body());
        assertThat(value.find()).as(name + " in " + answer.body()).isTrue();
        kept.put(name, value.group(1));
    }

    private String filled(String line) {
        return VARIABLE.matcher(line)
                .replaceAll(name -> Matcher.quoteReplacement(kept.getOrDefault(name.group(1), name.group())));
    }

    private void compare(JsonObject step, HttpResponse<String> answer) {
        String location = answer.headers().firstValue("Location").orElse("");
        if (step.has("location") && !location.contains(text(step, "location"))) {
            differences.add(text(step, "call") + " has the Location " + location);
        }
        if (step.has("answer")) {
            JsonElement now = JsonParser.parseString(answer.body());
            ReleasedAnswers.differ(
                    text(step, "call") + " ", withTodaysValues(step.get("answer"), now), now, differences);
        }
    }

    private static JsonElement withTodaysValues(JsonElement recorded, JsonElement now) {
        if (recorded instanceof JsonObject then && now instanceof JsonObject today) {
            then.asMap()
                    .replaceAll((name, value) -> today.has(name) ? withTodaysValues(value, today.get(name)) : value);
        } else if (recorded instanceof JsonArray then && now instanceof JsonArray today) {
            for (int i = 0; i < Math.min(then.size(), today.size()); i++) {
                then.set(i, withTodaysValues(then.get(i), today.get(i)));
            }
        }
        return recorded.equals(ANYTHING) ? now : recorded;
    }

    private static void awaitSubmissions(Caller caller, HttpResponse<String> answer) {
        if (answer.statusCode() == 202 && Phone.json(answer.body()).get("submissions") instanceof JsonArray ids) {
            for (JsonElement id : ids) {
                String path = "/api/v1/submissions/" + id;
                assertThat(DeadlinePoller.await(
                                CERTIFIED_WITHIN,
                                () -> !text(caller.json(path).getAsJsonObject(), "state")
                                        .equals("WAITING")))
                        .as(path)
                        .isTrue();
            }
        }
    }
}
