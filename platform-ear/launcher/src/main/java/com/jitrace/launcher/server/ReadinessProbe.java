package com.jitrace.launcher.server;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;

/** Checks over HTTP whether the application answers. */
public final class ReadinessProbe {
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(5);

    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(ANSWERS_WITHIN).build();
    private final String url;

    public ReadinessProbe(String url) {
        this.url = url;
    }

    public record Answer(int status, String body) {}

    /** True if the application of this start answers, and not another server on the same port. */
    boolean deployed(String proof) {
        return get(ApplicationWorkCopy.PROOF_PAGE)
                .filter(answer ->
                        answer.status() == 200 && answer.body().strip().equals(proof))
                .isPresent();
    }

    /** The answer of the health checks; empty while the server does not respond. */
    public Optional<Answer> health() {
        return get("/health/ready");
    }

    private Optional<Answer> get(String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + path))
                .timeout(ANSWERS_WITHIN)
                .build();
        try {
            var response = http.send(request, BodyHandlers.ofString());
            return Optional.of(new Answer(response.statusCode(), response.body()));
        } catch (IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
