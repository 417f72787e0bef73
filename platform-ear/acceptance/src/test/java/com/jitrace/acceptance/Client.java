package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.process.DeadlinePoller;
import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonStructure;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** An API client with the key of one user. */
final class Client {
    private static final Duration FINAL_WITHIN = Duration.ofSeconds(60);
    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(120);
    private static final Duration JOB_WITHIN = Duration.ofSeconds(300);
    private static final Set<String> OPEN = Set.of("WAITING", "RUNNING");

    /** HTTP/1.1, because a connection that has switched to HTTP/2 can end during the upload of a large file. */
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5))
            .build();

    private final Site site;
    private final String key;
    private final UnaryOperator<String> keyOfRole;

    private Client(Site site, String key, UnaryOperator<String> keyOfRole) {
        this.site = site;
        this.key = key;
        this.keyOfRole = keyOfRole;
    }

    /** Waits until the demo is ready, then returns the client for this role. */
    static Client of(String url, String role) {
        JsonArray keys = demo(url).getJsonArray("apiKeys");
        UnaryOperator<String> keyOfRole = name -> row(keys, "role", name).getString("key");
        return new Client(() -> url, keyOfRole.apply(role), keyOfRole);
    }

    static Client of(OperatedSite site, String role) {
        return withKey(site, site.apiKey(role));
    }

    /** Its requests are approved by the team's own second administrator. */
    static Client of(Site site, Team team, String role) {
        return new Client(site, team.apiKey(role), team::apiKey);
    }

    /** @param key "" for a client without one */
    static Client withKey(OperatedSite site, String key) {
        return new Client(site, key, site::apiKey);
    }

    /** The first row of a list that has this value in this field. */
    static JsonObject row(JsonValue list, String field, String value) {
        return list.asJsonArray().getValuesAs(JsonObject.class).stream()
                .filter(row -> row.getString(field).equals(value))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no row has " + field + " " + value + ": " + list));
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(site.url() + path)).timeout(ANSWERED_WITHIN);
        site.headers().forEach(request::header);
        return key.isEmpty() ? request : request.header("Authorization", "Bearer " + key);
    }

    /** The demo's file, once it has items. */
    static JsonObject demo(String url) {
        JsonObject[] found = {JsonObject.EMPTY_JSON_OBJECT};
        DeadlinePoller.await(Duration.ofSeconds(180), () -> {
            HttpResponse<String> answer = Web.get(url + "/demo");
            if (answer.statusCode() != 200) {
                return false;
            }
            found[0] = (JsonObject) read(answer.body());
            return !found[0].getJsonArray("items").isEmpty();
        });
        assertThat(found[0].getJsonArray("items")).isNotEmpty();
        return found[0];
    }

    HttpResponse<String> send(String method, String path, String contentType, String body)
            throws IOException, InterruptedException {
        return HTTP.send(
                request(path)
                        .header("Content-Type", contentType)
                        .method(method, BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }

    /** A POST that must be accepted; returns the answer. */
    JsonObject post(String path, String body) {
        return accepted(path, "application/json", body);
    }

    JsonObject accepted(String path, String contentType, String body) {
        try {
            HttpResponse<String> answer = send("POST", path, contentType, body);
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(202);
            return (JsonObject) read(answer.body());
        } catch (IOException e) {
            throw new AssertionError(path, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /** A POST that must succeed with any status; returns the answer, if it has one. */
    JsonObject done(String path, String body) {
        HttpResponse<String> answer = tell(path, body);
        assertThat(answer.statusCode()).as(path + ": " + answer.body()).isBetween(200, 204);
        return answer.body().isEmpty() ? JsonObject.EMPTY_JSON_OBJECT : (JsonObject) read(answer.body());
    }

    JsonObject upload(String path, String contentType, byte[] content) throws IOException {
        HttpResponse<String> answer =
                Web.send(request(path).header("Content-Type", contentType).POST(BodyPublishers.ofByteArray(content)));
        assertThat(answer.statusCode()).as(path + ": " + answer.body()).isEqualTo(201);
        return (JsonObject) read(answer.body());
    }

    /** A POST that must be accepted and become final; returns the first answer. */
    JsonObject postFinal(String path, String body) {
        JsonObject answer = post(path, body);
        awaitFinal(answer);
        return answer;
    }

    /** Orders codes and waits for their job and their submission. */
    JsonObject postFinalOrder(String product, int count) {
        JsonObject ordered = post("/api/v1/batches", "{\"product\":\"" + product + "\",\"count\":" + count + "}");
        assertThat(job(ordered.getString("job")).getString("state")).isEqualTo("DONE");
        JsonObject batch = (JsonObject) get("/api/v1/batches/" + ordered.getString("batch"));
        assertThat(outcome(String.valueOf(batch.get("submission"))).getString("state"))
                .isEqualTo("FINAL");
        return ordered;
    }

    /** Waits for the end of a job. */
    JsonObject job(String id) {
        JsonObject[] last = {JsonObject.EMPTY_JSON_OBJECT};
        DeadlinePoller.await(JOB_WITHIN, () -> {
            last[0] = (JsonObject) get("/api/v1/jobs/" + id);
            return !OPEN.contains(last[0].getString("state"));
        });
        return last[0];
    }

    /** The rows of a batch's exported list: item, GTIN, serial, Digital Link, inner code. */
    List<String[]> codes(String ref) {
        try {
            Path file = export(ref, "{\"format\":\"csv\"}");
            List<String[]> rows = Files.readAllLines(file).stream()
                    .skip(1)
                    .map(line -> line.split(",", -1))
                    .toList();
            Files.delete(file);
            return rows;
        } catch (IOException e) {
            throw new AssertionError(ref, e);
        }
    }

    /** Exports codes: requests them, lets another administrator approve, waits for the job, and downloads the file. */
    Path export(String ref, String body) {
        String request = post("/api/v1/batches/" + ref + "/exports", body).getString("approval");
        JsonObject done = job(approve(request));
        assertThat(done.getString("state")).as(done.toString()).isEqualTo("DONE");
        return fetch(link(done.getString("id")));
    }

    /** Makes a request, lets another administrator approve it, and waits until it is final. */
    void postApproved(String path, String body) {
        String request = post(path, body).getString("approval");
        String submission = outcomeOf(request).substring("submission:".length());
        assertThat(outcome(submission).getString("state")).isEqualTo("FINAL");
    }

    /** Approves a request as another administrator; returns the id of the resulting job. */
    String approve(String request) {
        return outcomeOf(request).substring("job:".length());
    }

    private String outcomeOf(String request) {
        HttpResponse<String> decided = new Client(site, keyOfRole.apply("brand-admin-2"), keyOfRole)
                .tell("/api/v1/approvals/" + request + "/decisions", "{\"approve\":true}");
        assertThat(decided.statusCode()).as(decided.body()).isEqualTo(200);
        return ((JsonObject) read(decided.body())).getString("outcome");
    }

    String link(String job) {
        HttpResponse<String> answer = tell("/api/v1/exports/" + job + "/links", "{}");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
        return ((JsonObject) read(answer.body())).getString("href");
    }

    Path fetch(String href) {
        try {
            HttpResponse<Path> answer =
                    HTTP.send(request(href).build(), BodyHandlers.ofFile(Files.createTempFile("codes", "")));
            assertThat(answer.statusCode()).as(href).isEqualTo(200);
            return answer.body();
        } catch (IOException e) {
            throw new AssertionError(href, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /** The exports in the organisation's security log, newest first. */
    List<String> exported() {
        return get("/api/v1/people/security-log").asJsonArray().getValuesAs(JsonObject.class).stream()
                .filter(event -> event.getString("kind").equals("EXPORT"))
                .map(event -> event.getString("subject"))
                .toList();
    }

    /** A POST of JSON with any answer. */
    HttpResponse<String> tell(String path, String body) {
        try {
            return send("POST", path, "application/json", body);
        } catch (IOException e) {
            throw new AssertionError(path, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /** A POST with an Idempotency-Key. */
    HttpResponse<String> sendOnce(String path, String body, String idempotencyKey)
            throws IOException, InterruptedException {
        return HTTP.send(
                request(path)
                        .header("Content-Type", "application/json")
                        .header("Idempotency-Key", idempotencyKey)
                        .POST(BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }

    void awaitFinal(JsonObject accepted) {
        for (JsonValue id : accepted.getJsonArray("submissions")) {
            JsonObject outcome = outcome(id.toString());
            assertThat(outcome.getString("state")).as(outcome.toString()).isEqualTo("FINAL");
        }
    }

    /** Waits until the submission is final or refused. */
    JsonObject outcome(String submission) {
        JsonObject[] last = {JsonObject.EMPTY_JSON_OBJECT};
        DeadlinePoller.await(FINAL_WITHIN, () -> {
            last[0] = (JsonObject) get("/api/v1/submissions/" + submission);
            return !last[0].getString("state").equals("WAITING");
        });
        return last[0];
    }

    JsonStructure get(String path) {
        return read(text(path));
    }

    String text(String path) {
        try {
            HttpResponse<String> answer = HTTP.send(request(path).build(), BodyHandlers.ofString());
            assertThat(answer.statusCode()).as(path + ": " + answer.body()).isEqualTo(200);
            return answer.body();
        } catch (IOException e) {
            throw new AssertionError(path, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    static JsonStructure read(String json) {
        return Json.createReader(new StringReader(json)).read();
    }
}
