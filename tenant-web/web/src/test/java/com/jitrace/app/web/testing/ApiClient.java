package com.jitrace.app.web.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.ApiKeyIssuer;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestPeople;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** A program that calls the product over HTTP. A path is below /api/v1 unless it begins with a slash. Redirects are not followed. The events of a request are delivered before its reply is returned. */
public final class ApiClient {
    /** Has no API key. */
    public static final ApiClient VISITOR = new ApiClient(Map.of());

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Map<String, String> headers;

    private ApiClient(Map<String, String> headers) {
        this.headers = headers;
    }

    /** Has a new API key of this person. */
    public static ApiClient of(SignedInUser person) {
        AccountService accountService = TestApplication.running().the(AccountService.class);
        String key = TestApplication.running()
                .the(ApiKeyIssuer.class)
                .issue(accountService.login(person.accountId()), "test", Duration.ofDays(365));
        return VISITOR.with("Authorization", "Bearer " + key);
    }

    /** Stands for the browser of a person who has just signed in. */
    public static ApiClient inNewSession(SignedInUser person) {
        return VISITOR.with(ContainerRequests.SESSION_HEADER, TestPeople.newSession(person));
    }

    /** Opens a secret link as its page's script does: posts the part after {@code #} to the part before it. */
    public Reply open(String link) {
        return open(link, "");
    }

    /** @param fields more fields of the form, each after an ampersand */
    public Reply open(String link, String fields) {
        int sign = link.indexOf('#');
        return send(
                "POST",
                link.substring(0, sign),
                "application/x-www-form-urlencoded",
                "secret=" + link.substring(sign + 1) + fields);
    }

    /** A copy that sends this header too. */
    public ApiClient with(String header, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new ApiClient(more);
    }

    public Reply get(String path) {
        return send("GET", path);
    }

    /** The object at this path, which must be there. */
    public JsonObject read(String path) {
        return get(path).expect(200).object();
    }

    /** The list at this path, which must be there. */
    public List<JsonObject> list(String path) {
        return get(path).expect(200).rows();
    }

    public Reply post(String path, Body body) {
        return post(path, body.json().toString());
    }

    public Reply post(String path, String json) {
        return send("POST", path, "application/json", json);
    }

    /** Posts a change that must be accepted and become final; returns the answer to the post. */
    public JsonObject record(String path, Body body) {
        return certified(post(path, body));
    }

    /** Lets the chain decide; the request must have been accepted, and all its submissions must be final. */
    public JsonObject certified(Reply accepted) {
        assertThat(outcomes(accepted.expect(202)))
                .isNotEmpty()
                .allSatisfy(outcome -> assertThat(outcome.getString("state"))
                        .as(outcome.toString())
                        .isEqualTo("FINAL"));
        return accepted.object();
    }

    /** Lets the chain decide, and returns the submissions of this answer as they are then. */
    public List<JsonObject> outcomes(Reply accepted) {
        TestApplication.running().settleAndPublish();
        return accepted.object().getJsonArray("submissions").stream()
                .map(id -> read("submissions/" + id))
                .toList();
    }

    /** A request without a body. */
    public Reply send(String method, String path) {
        return send(request(path).method(method, BodyPublishers.noBody()));
    }

    public Reply send(String method, String path, String contentType, String body) {
        return send(request(path).header("Content-Type", contentType).method(method, BodyPublishers.ofString(body)));
    }

    /** Posts a file as it is. */
    public Reply upload(String path, String contentType, byte[] file) {
        return send(request(path).header("Content-Type", contentType).POST(BodyPublishers.ofByteArray(file)));
    }

    /** Posts it in chunks, without its length. */
    public Reply stream(String path, String contentType, Supplier<InputStream> file) {
        return send(request(path).header("Content-Type", contentType).POST(BodyPublishers.ofInputStream(file)));
    }

    /** Posts these lines as a CSV file. */
    public Reply csv(String path, String... lines) {
        return send("POST", path, "text/csv", String.join("\n", lines));
    }

    private HttpRequest.Builder request(String path) {
        String whole = path.startsWith("/") ? path : TestSite.API + "/" + path;
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(TestSite.url() + whole));
        headers.forEach(request::header);
        return request;
    }

    private static Reply send(HttpRequest.Builder request) {
        try {
            Reply reply = new Reply(HTTP.send(request.build(), BodyHandlers.ofByteArray()));
            DescribedAnswers.check(reply);
            TestApplication.running().deliverEvents();
            return reply;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted at a request", e);
        }
    }
}
