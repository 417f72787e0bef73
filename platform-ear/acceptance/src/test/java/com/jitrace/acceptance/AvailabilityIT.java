package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.browser.Nginx;
import com.jitrace.chain.wiring.ChainNode;
import com.jitrace.chain.wiring.NodeSettings;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.launcher.process.PortOwnerFinder;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The manual's setup with two web nodes and a replicated database, under steady scans and sales. It needs a quiet machine. */
@Tag("benchmark")
class AvailabilityIT {
    private static final String HOST = "127.0.0.1";
    private static final String UPGRADE = "upgrade";
    private static final String FAILOVER = "failover";
    private static final int ANSWER_MILLIS_MAX = 2_000;
    private static final int RECALL_MILLIS_MAX = 1_000;

    private final Path war = Running.root().resolve("platform-ear/micro/target/jitrace-upgraded");
    private final int port = PortOwnerFinder.choose(HOST, 0);
    private final String url = "http://" + HOST + ":" + port;
    private final Map<String, String> settings = new HashMap<>();
    private long readinessMillis;
    private long recallMillis;

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS) // four starts
    void scansAreAnsweredAfterAnUpgradeAndThroughAFailover() throws Exception {
        DataFolder.delete(war);
        run("cp", "-a", war.resolveSibling("jitrace").toString(), war.toString());
        try (ReplicatedDatabase database = new ReplicatedDatabase();
                WebNode first = new WebNode();
                WebNode second = new WebNode();
                Nginx proxy = proxy(first, second)) {
            settings.putAll(database.settings());
            settings.putAll(Map.of(
                    "JITRACE_WAR",
                    war.toString(),
                    "JITRACE_BASE_URL",
                    url,
                    "JITRACE_PROXIES",
                    HOST,
                    "JITRACE_JVM_OPTIONS",
                    "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=128m"));
            joinChain(first, second);
            first.start(true);
            JsonObject demo = first.awaitDemo();
            Client brand = Client.of(first.url(), "brand-admin");
            List<String> codes =
                    BackupIT.released(brand, 5_000).stream().map(row -> row[2]).toList();
            settings.put("JITRACE_KEK_FILE", first.home.resolve("keys/kek").toString());
            second.start(false);

            String recalled = URI.create(Client.row(demo.getJsonArray("items"), "state", "RECALLED")
                            .getString("url"))
                    .getPath();
            for (WebNode node : List.of(first, second)) {
                // the setup has been in use before
                assertThat(List.of(recalled, recalled + "?format=json", "/c/" + codes.getLast()))
                        .allMatch(path -> Web.get(node.url() + path).statusCode() == 200);
            }
            SteadyTrade trade = new SteadyTrade(
                    url,
                    "/c/" + codes.getLast(),
                    recalled,
                    Client.row(demo.getJsonArray("apiKeys"), "role", "brand-admin")
                            .getString("key"),
                    codes,
                    (submission, sentNanos) -> {});
            try (trade) {
                trade.awaitSales();
                recall(brand, codes.size() - 2, codes.get(codes.size() - 2), second);
                upgrade(trade, database, List.of(first, second));
                failOver(trade, database, first);
            }
            first.usesIpv6AndTheAuthoritiesOfTheJdk();
            judge(trade, brand);
            MeasuredProduct.say(
                    "recall on the second node after %d ms; readiness after %d ms", recallMillis, readinessMillis);
            assertThat(recallMillis).isLessThanOrEqualTo(RECALL_MILLIS_MAX);
            assertThat(readinessMillis).isLessThan(ANSWER_MILLIS_MAX);
        } finally {
            DataFolder.delete(war);
        }
    }

    /** The other node has the item's facts in its caches. */
    private void recall(Client brand, int index, String code, WebNode other) {
        String verdict = other.url() + "/c/" + code + "?format=json";
        assertThat(Web.get(verdict).body()).contains("\"state\":\"OPEN\"");
        brand.postApproved("/api/v1/recalls", """
        {"batch":"%s","first":%d,"last":%2$d,"reason":"It may burst","remedy":"Bring it back"}""".formatted(code.substring(0, 5), index));
        long begun = System.nanoTime();
        assertThat(DeadlinePoller.await(
                        Duration.ofMinutes(1), () -> Web.get(verdict).body().contains("\"state\":\"RECALLED\"")))
                .isTrue();
        recallMillis = Duration.ofNanos(System.nanoTime() - begun).toMillis();
    }

    private void upgrade(SteadyTrade trade, ReplicatedDatabase database, List<WebNode> nodes) throws Exception {
        Map<String, String> tables = Map.of("control", "organisation", "organisation", "outbox", "readmodel", "rm_run");
        for (Map.Entry<String, String> set : tables.entrySet()) {
            Path folder = Files.createDirectories(war.resolve("WEB-INF/classes/db/" + set.getKey()));
            Files.writeString(
                    folder.resolve("V9000__next_release.sql"),
                    "ALTER TABLE " + set.getValue() + " ADD COLUMN of_next_release INT NOT NULL DEFAULT 0;");
        }
        trade.begin(UPGRADE);
        nodes.forEach(WebNode::close);
        for (WebNode node : nodes) {
            node.start(false);
        }
        trade.awaitSales();
        trade.begin("upgraded");
        trade.awaitScans(20);
        assertThat(database.query(
                        "SELECT table_name FROM information_schema.columns WHERE column_name = 'of_next_release'"))
                .containsAll(tables.values());
    }

    private void failOver(SteadyTrade trade, ReplicatedDatabase database, WebNode node) throws Exception {
        trade.begin(FAILOVER);
        database.freezeAndKill(() -> {
            long begun = System.nanoTime();
            assertThat(Web.get(node.url() + "/health/ready").statusCode()).isEqualTo(503);
            readinessMillis = Duration.ofNanos(System.nanoTime() - begun).toMillis();
            trade.awaitScans(10);
        });
        database.failOver();
        trade.awaitSales();
    }

    private static void judge(SteadyTrade trade, Client brand) {
        trade.assertEachIsSoldOnce(brand);
        assertThat(trade.scans())
                .filteredOn(scan ->
                        (scan.millis() > ANSWER_MILLIS_MAX && !scan.phase().equals(UPGRADE)) || !isRight(scan))
                .isEmpty();
        assertThat(trade.scans()).anyMatch(scan -> scan.answer().equals("good page 503 UNAVAILABLE"));
    }

    private static boolean isRight(SteadyTrade.Scan scan) {
        return scan.isRight()
                || (scan.phase().equals(UPGRADE) && scan.answer().matches("\\w+ \\w+ 50[24] -"))
                || (scan.phase().equals(FAILOVER) && scan.answer().matches("good (page 503|json 200) UNAVAILABLE"));
    }

    private Nginx proxy(WebNode first, WebNode second) throws IOException {
        return Nginx.start(Running.newHome("proxy"), port, WebNodes.proxySettings(port, first.port, second.port));
    }

    private static void joinChain(WebNode first, WebNode second) throws IOException {
        ChainNode.open(NodeSettings.read(
                        new Properties(),
                        Map.of("JITRACE_HOME", first.home.toString(), "JITRACE_CHAIN_OPERATORS", "2")))
                .close();
        WebNodes.join(second.home, List.of(first.home));
    }

    private static String run(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as(said).isZero();
        return said;
    }

    private final class WebNode implements AutoCloseable {
        private final Path home;
        private final int port = PortOwnerFinder.choose(HOST, 0);
        private Optional<LauncherProcess> running = Optional.empty();

        WebNode() throws IOException {
            home = Running.newHome("node");
        }

        void start(boolean demo) throws IOException {
            Map<String, String> own = new HashMap<>(settings);
            own.putAll(Map.of("JITRACE_PORT", String.valueOf(port), "JITRACE_DEMO", String.valueOf(demo)));
            running = Optional.of(LauncherProcess.start(home, own));
            process().ready();
        }

        String url() {
            return "http://" + HOST + ":" + port;
        }

        JsonObject awaitDemo() {
            DeadlinePoller.await(
                    Duration.ofMinutes(10),
                    () -> Web.get(url() + "/demo").body().contains("RECALLED"));
            return Client.demo(url());
        }

        LauncherProcess process() {
            return running.orElseThrow();
        }

        /** Payara copies the trust store while it boots, so the running server is asked. */
        void usesIpv6AndTheAuthoritiesOfTheJdk() throws IOException {
            String jdk = System.getProperty("java.home");
            Properties properties = new Properties();
            properties.load(new StringReader(run(
                    jdk + "/bin/jcmd",
                    String.valueOf(LauncherProcess.processes(home).get("micro")),
                    "VM.system_properties")));
            assertThat(Path.of(properties.getProperty("javax.net.ssl.trustStore")))
                    .hasSameBinaryContentAs(Path.of(jdk, "lib/security/cacerts"));
            assertThat(Files.readString(Path.of("/proc/net/tcp6"))).contains(":%04X ".formatted(port));
        }

        @Override
        public void close() {
            running.ifPresent(LauncherProcess::close);
        }
    }
}
