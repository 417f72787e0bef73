package com.jitrace.app.web.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.limit.MemoryWorkSlots;
import jakarta.enterprise.inject.Instance;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MonitoringServerTest {
    private final RequestDurationMetrics requestDurationMetrics = new RequestDurationMetrics();
    private volatile boolean broken;
    private final MonitoringServer monitoringServer = new MonitoringServer(
            beans(List.of(requestDurationMetrics, new SlotGauges())), new HealthResponses(beans(List.of(this::disk))));
    private final HttpClient client = HttpClient.newHttpClient();
    private int port;

    @BeforeEach
    void open() throws IOException {
        port = monitoringServer.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    @AfterEach
    void close() {
        monitoringServer.close();
        client.close();
    }

    @Test
    void aMonitorReadsMeasuresWithoutNamesOfPersonsOrItems() throws Exception {
        requestDurationMetrics.add("/01/09506000134352/21/7F3KQ12345", 200, 30_000_000);
        requestDurationMetrics.add("/api/v1/sales", 503, 2_000_000_000);
        new MemoryWorkSlots("tests of monitoring", 3, 0).work(() -> {
            assertThat(get("/metrics").body())
                    .contains("jitrace_slots_taken{work=\"tests of monitoring\"} 1.0")
                    .contains(
                            "jitrace_http_request_duration_seconds_bucket{area=\"verdict\",status=\"2xx\",le=\"0.05\"} 1")
                    .contains("jitrace_http_request_duration_seconds_count{area=\"api\",status=\"5xx\"} 1")
                    .contains("jvm_memory_used_bytes")
                    .doesNotContain("7F3KQ12345");
            return true;
        });
    }

    @Test
    void readinessIsAnsweredFromTheSameChecks() {
        assertThat(get("/health/live").statusCode()).isEqualTo(200);
        assertThat(get("/health/ready").body())
                .isEqualTo(
                        "{\"status\":\"UP\",\"checks\":[{\"name\":\"disk\",\"status\":\"UP\",\"data\":{\"free\":7}}]}");
        broken = true;
        HttpResponse<String> down = get("/health/ready");
        assertThat(down.statusCode()).isEqualTo(503);
        assertThat(down.body()).contains("the disk does not answer");
        assertThat(get("/console/").statusCode()).isEqualTo(404);
    }

    private HttpResponse<String> get(String path) {
        try {
            return client.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private HealthCheckResponse disk() {
        if (broken) {
            throw new IllegalStateException("the disk does not answer");
        }
        return new HealthCheckResponse("disk", Status.UP, Optional.of(Map.of("free", 7L)));
    }

    @SuppressWarnings("unchecked")
    static <T> Instance<T> beans(List<T> all) {
        return (Instance<T>) Proxy.newProxyInstance(
                MonitoringServerTest.class.getClassLoader(),
                new Class<?>[] {Instance.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("forEach")) {
                        all.forEach((Consumer<T>) arguments[0]);
                        return null;
                    }
                    return all.iterator();
                });
    }
}
