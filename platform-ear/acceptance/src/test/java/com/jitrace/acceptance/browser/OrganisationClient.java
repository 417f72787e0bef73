package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.jitrace.acceptance.BrandSite;
import com.jitrace.acceptance.SignInForm;
import com.jitrace.launcher.process.DeadlinePoller;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import javax.imageio.ImageIO;

/** A client of the REST API with an API key of one organisation, and the ids of what this organisation owns. */
final class OrganisationClient {
    /** What kind of thing an id names. */
    enum Kind {
        PRODUCT,
        BATCH,
        PARTY,
        CODE,
        REPORT
    }

    private static final Duration WITHIN = Duration.ofSeconds(60);

    private final BrandSite site;
    private final Map<String, String> credentials;
    final Map<Kind, String> ids = new EnumMap<>(Kind.class);

    OrganisationClient(BrandSite site, String key) {
        this(site, key.isEmpty() ? Map.of() : Map.of("Authorization", "Bearer " + key));
    }

    private OrganisationClient(BrandSite site, Map<String, String> credentials) {
        this.site = site;
        this.credentials = credentials;
    }

    /** Asks with a session, for a role that may not make a key. */
    static OrganisationClient signedIn(BrandSite site, String role) {
        return new OrganisationClient(site, SignInForm.sessionHeaders(site, site.user(role), site.password(role)));
    }

    HttpResponse<String> call(String method, String path, String contentType, String body) {
        return send(
                method, path, contentType, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    }

    private HttpResponse<String> send(String method, String path, String contentType, HttpRequest.BodyPublisher body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(site.url() + path))
                .header("Content-Type", contentType)
                .method(method, body);
        credentials.forEach(request::header);
        try {
            return site.send(request);
        } catch (IOException e) {
            throw new AssertionError("no answer from " + path, e);
        }
    }

    JsonElement get(String path) {
        HttpResponse<String> answer = call("GET", path, "application/json", "");
        assertThat(answer.statusCode()).as(path + ": " + answer.body()).isEqualTo(200);
        return JsonParser.parseString(answer.body());
    }

    JsonObject post(String path, String body) {
        return post(path, "application/json", body);
    }

    JsonObject post(String path, String contentType, String body) {
        HttpResponse<String> answer = call("POST", path, contentType, body);
        assertThat(answer.statusCode()).as(path + ": " + answer.body()).isBetween(200, 204);
        return answer.body().isEmpty()
                ? new JsonObject()
                : JsonParser.parseString(answer.body()).getAsJsonObject();
    }

    /** Uploads a file by POST and returns the answer, whatever its status is. */
    HttpResponse<String> upload(String path, String contentType, byte[] content) {
        return send("POST", path, contentType, BodyPublishers.ofByteArray(content));
    }

    /** Uploads a document or video and returns its hash. */
    String file(byte[] content) {
        HttpResponse<String> answer = upload("/api/v1/media", "application/octet-stream", content);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
        return JsonParser.parseString(answer.body())
                .getAsJsonObject()
                .get("sha256")
                .getAsString();
    }

    /** Uploads a small picture in this colour and returns its hash. */
    String picture(int colour) {
        BufferedImage image = new BufferedImage(8, 8, BufferedImage.TYPE_INT_RGB);
        image.setRGB(0, 0, colour);
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        try {
            ImageIO.write(image, "png", png);
            HttpResponse<String> answer = upload("/api/v1/pictures", "image/png", png.toByteArray());
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
            return JsonParser.parseString(answer.body())
                    .getAsJsonObject()
                    .get("picture")
                    .getAsString();
        } catch (IOException e) {
            throw new AssertionError("the picture was not taken", e);
        }
    }

    /** Waits until no job and no submission of this organisation is pending. */
    void settle() {
        settle(WITHIN);
    }

    /** @param within for work that takes longer than usual */
    void settle(Duration within) {
        assertThat(DeadlinePoller.await(
                        within,
                        // ask for the jobs first: a job that is over has already made its submissions
                        () -> !get("/api/v1/jobs").toString().matches(".*\"state\":\"(WAITING|RUNNING)\".*")
                                && !get("/api/v1/submissions").toString().contains("\"WAITING\"")))
                .isTrue();
        site.awaitProjected();
    }

    /** Remembers the first id in this field of a list. */
    OrganisationClient first(Kind kind, String list, String field) {
        JsonArray rows = get(list).getAsJsonArray();
        assertThat(rows).as(list).isNotEmpty();
        ids.put(kind, rows.get(0).getAsJsonObject().get(field).getAsString());
        return this;
    }

    OrganisationClient has(Kind kind, String id) {
        ids.put(kind, id);
        return this;
    }

    String id(Kind kind) {
        String id = ids.get(kind);
        if (id == null) {
            throw new AssertionError("this organisation has no " + kind);
        }
        return id;
    }
}
