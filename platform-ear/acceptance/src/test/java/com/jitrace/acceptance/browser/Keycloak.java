package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import com.jitrace.launcher.process.DeadlinePoller;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** A Keycloak on this machine, as the profile "keycloak" unpacks it, with its data in memory. */
final class Keycloak implements AutoCloseable {
    private static final Duration STARTS_WITHIN = Duration.ofMinutes(8);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String password = UUID.randomUUID().toString();
    private final int port;
    private final Process process;

    Keycloak() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        try (Stream<Path> versions = Files.list(Path.of("target/keycloak").toAbsolutePath())) {
            ProcessBuilder start = new ProcessBuilder(
                    "sh",
                    versions.findFirst().orElseThrow() + "/bin/kc.sh",
                    "start-dev",
                    "--db=dev-mem",
                    "--http-host=127.0.0.1",
                    "--http-port=" + port);
            start.environment()
                    .putAll(Map.of(
                            "KC_BOOTSTRAP_ADMIN_USERNAME",
                            "admin",
                            "KC_BOOTSTRAP_ADMIN_PASSWORD",
                            password,
                            "JAVA_OPTS_APPEND",
                            "-XX:TieredStopAtLevel=1"));
            process = start.redirectErrorStream(true)
                    .redirectOutput(Path.of("target/keycloak.log").toFile())
                    .start();
        }
    }

    /** Another site than the product's for the browser, as in real life. */
    String url() {
        return "http://localhost:" + port;
    }

    void awaitStart() {
        DeadlinePoller.await(STARTS_WITHIN, () -> !process.isAlive() || answers());
        assertThat(answers()).as("Keycloak runs; see target/keycloak.log").isTrue();
    }

    private boolean answers() {
        try {
            return !token().isEmpty();
        } catch (IOException notYet) {
            return false;
        }
    }

    void administer(String method, String path, String json) throws IOException {
        send(HttpRequest.newBuilder(URI.create(url() + "/admin/realms" + path))
                .header("Authorization", "Bearer " + token())
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(json)));
    }

    private String token() throws IOException {
        return JsonParser.parseString(send(HttpRequest.newBuilder(
                                URI.create(url() + "/realms/master/protocol/openid-connect/token"))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString(
                                "grant_type=password&client_id=admin-cli&username=admin&password=" + password))))
                .getAsJsonObject()
                .get("access_token")
                .getAsString();
    }

    private String send(HttpRequest.Builder request) throws IOException {
        try {
            HttpResponse<String> answer =
                    http.send(request.timeout(Duration.ofMinutes(2)).build(), BodyHandlers.ofString());
            if (answer.statusCode() >= 300) {
                throw new IOException(answer.statusCode() + " " + answer.body());
            }
            return answer.body();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
