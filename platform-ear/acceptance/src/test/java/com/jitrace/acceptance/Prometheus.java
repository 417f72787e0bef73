package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.browser.DebianPackage;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.launcher.process.PortOwnerFinder;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Debian's Prometheus on loopback, with the manual's settings and an archive's rules. */
record Prometheus(Process process, int port) implements AutoCloseable {
    private static final Duration SCRAPES_WITHIN = Duration.ofMinutes(2);

    /** Returns when it has seen the node ready. */
    static Prometheus watch(ArchiveInstallation node) throws IOException {
        Path folder = Running.newHome("prometheus");
        Path settings = Files.writeString(
                folder.resolve("prometheus.yml"),
                OperatorManual.MONITORING
                        .blockWith("scrape_configs")
                        .replace("https://wiki.example.com/jitrace", node.url() + "/manual")
                        .replace("/opt/jitrace", node.program().toString())
                        .replace("127.0.0.1:9464", node.monitoring()));
        int port = PortOwnerFinder.choose("127.0.0.1", 0);
        Path log = folder.resolve("prometheus.log");
        Process process = new ProcessBuilder(
                        DebianPackage.program("prometheus", "prometheus").toString(),
                        "--config.file=" + settings,
                        "--storage.tsdb.path=" + folder.resolve("data"),
                        "--web.listen-address=127.0.0.1:" + port)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Prometheus prometheus = new Prometheus(process, port);
        String ready = "Server is ready to receive web requests";
        DeadlinePoller.await(
                SCRAPES_WITHIN,
                () -> !process.isAlive() || ArchiveInstallation.text(log).contains(ready));
        if (!process.isAlive() || !DeadlinePoller.await(SCRAPES_WITHIN, () -> prometheus.has("jitrace_ready == 1"))) {
            prometheus.close();
            throw new AssertionError("Prometheus sees no ready node: " + Files.readString(log));
        }
        return prometheus;
    }

    List<JsonObject> query(String query) {
        return data("query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8), "result");
    }

    /** Whether the query gives a number. */
    boolean has(String query) {
        return query(query).stream()
                .anyMatch(series -> !series.getJsonArray("value").getString(1).equals("NaN"));
    }

    Optional<JsonObject> firing(String name) {
        return data("alerts", "alerts").stream()
                .filter(alert -> alert.getString("state").equals("firing"))
                .filter(alert ->
                        alert.getJsonObject("labels").getString("alertname").equals(name))
                .findFirst();
    }

    /** The names of the alerts that have fired since its start. */
    List<String> fired() {
        return query("count by (alertname) (count_over_time(ALERTS{alertstate='firing'}[1d]))").stream()
                .map(series -> series.getJsonObject("metric").getString("alertname"))
                .toList();
    }

    private List<JsonObject> data(String path, String list) {
        HttpResponse<String> answer = Web.get("http://127.0.0.1:" + port + "/api/v1/" + path);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return Client.read(answer.body())
                .asJsonObject()
                .getJsonObject("data")
                .getJsonArray(list)
                .getValuesAs(JsonObject.class);
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
