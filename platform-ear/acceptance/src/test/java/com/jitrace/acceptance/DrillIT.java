package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.browser.NetworkPages;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.rules.TestSize;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Four validators and two web nodes under steady sales and scans, while the leader is killed, a validator is wiped, a fifth joins, the wiped one is
 * replaced and a web node is killed. Times are limits only in the full size, which needs a quiet machine.
 */
@Tag("deep-installation")
class DrillIT {
    private static final String LEADER_KILLED = "the leader is killed";
    private static final String WIPED = "a validator is wiped";
    private static final String FIFTH_JOINS = "a fifth joins";
    private static final String REPLACED = "the wiped one is replaced";
    private static final String WEB_NODE_KILLED = "a web node is killed";
    private static final List<String> EVENTS = List.of(LEADER_KILLED, WIPED, FIFTH_JOINS, REPLACED, WEB_NODE_KILLED);
    private static final int PAUSE_MILLIS_MAX = 5_000;
    private static final Duration TOLD_WITHIN = Duration.ofMinutes(2);
    private static final Duration WAIT_MAX = Duration.ofMinutes(5);
    private static final int CODES = 10_000;

    private record Drill(
            DrillInstallation site, JsonObject demo, Client operator, SteadyTrade trade, FinalityWatch finality) {
        /** Returns the time in milliseconds since 1970. */
        long begin(String event) {
            System.out.println("drill: " + Instant.now() + " " + event);
            trade.begin(event);
            finality.begin(event);
            return System.currentTimeMillis();
        }

        List<JsonObject> notifications(String kind, String about) {
            return operator.get("/api/v1/notices").asJsonArray().getValuesAs(JsonObject.class).stream()
                    .filter(one -> one.getString("kind").equals(kind)
                            && one.getString("argument").equals(about))
                    .toList();
        }

        void awaitTold(String kind, String about, long since) {
            await(
                    kind + " is told of " + about,
                    () -> !notifications(kind, about).isEmpty());
            List<JsonObject> told = notifications(kind, about);
            assertThat(told).hasSize(1);
            Duration after =
                    Duration.ofMillis(told.getFirst().getJsonNumber("toldAt").longValue() - since);
            System.out.println(
                    "drill: operators are told " + kind + " " + about + " after " + after.toSeconds() + " s");
            assertThat(after).isPositive().isLessThan(TOLD_WITHIN);
        }

        List<String> names(String list, Predicate<JsonObject> wanted) {
            return site.network().getJsonArray(list).getValuesAs(JsonObject.class).stream()
                    .filter(wanted)
                    .map(node -> node.getString("name"))
                    .toList();
        }

        void admit(NetworkPages pages, DrillInstallation.Joined node) {
            await(node.name() + " has caught up", () -> {
                int height = site.network().getInt("height");
                return names("followers", one -> one.getInt("height") >= height).contains(node.name());
            });
            trade.awaitScans(5);
            pages.add(node.name(), node.key());
            await(
                    node.name() + " signs",
                    () -> names("validators", one -> one.getString("signing").equals("signing"))
                            .contains(node.name()));
            trade.awaitScans(5);
        }

        String item(String state) {
            return URI.create(Client.row(demo.getJsonArray("items"), "state", state)
                            .getString("url"))
                    .getPath();
        }
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void nothingIsLostOrDoubledEveryScanIsAnsweredAndEachFaultIsTold() throws Exception {
        try (DrillInstallation site = new DrillInstallation()) {
            JsonObject demo = site.start();
            new IssuedCodes(site.firstUrl()).licence(CODES);
            Client brand = Client.of(site.firstUrl(), "brand-admin");
            List<String> codes =
                    BackupIT.released(brand, CODES).stream().map(row -> row[2]).toList();
            try (FinalityWatch finality = new FinalityWatch(brand)) {
                SteadyTrade trade = new SteadyTrade(
                        site.url(),
                        "/c/" + codes.getLast(),
                        URI.create(Client.row(demo.getJsonArray("items"), "state", "RECALLED")
                                        .getString("url"))
                                .getPath(),
                        Client.row(demo.getJsonArray("apiKeys"), "role", "brand-admin")
                                .getString("key"),
                        codes,
                        finality);
                Drill drill = new Drill(site, demo, Client.of(site.firstUrl(), "operator"), trade, finality);
                try (trade) {
                    warmUp(drill);
                    killTheLeader(drill);
                    wipeJoinAndReplace(drill);
                    killTheSendingWebNode(drill);
                } finally {
                    WebNodes.printLongWaits(site.firstHome, site.secondHome);
                }
                judge(drill, brand);
                theWebNodeReturnsAndIsStoppedInOrder(drill);
            }
        }
    }

    private static void await(String what, BooleanSupplier there) {
        assertThat(DeadlinePoller.await(WAIT_MAX, there)).as(what).isTrue();
    }

    /** The first web node must not lead, because it could not be killed as the leader: it has the database. */
    private static void warmUp(Drill drill) throws IOException {
        drill.trade().awaitSales();
        drill.trade().awaitScans(20);
        while (drill.site().leader() == 1) {
            long server = drill.site().process("micro").pid();
            LauncherProcess.signal("STOP", server);
            try {
                drill.trade().awaitScans(5);
            } finally {
                LauncherProcess.signal("CONT", server);
            }
            drill.trade().awaitScans(10);
        }
    }

    /** While its folder is locked, the launcher cannot start it again. */
    private static void killTheLeader(Drill drill) throws IOException {
        int leader = drill.site().leader();
        Path home = drill.site().homeOf(leader);
        long killed = drill.begin(LEADER_KILLED);
        drill.site().kill(leader);
        try (FileChannel lock = FileChannel.open(home.resolve("chain/lock"), StandardOpenOption.WRITE)) {
            assertThat(lock.tryLock()).isNotNull();
            drill.awaitTold("validator.missing", DrillInstallation.nameOf(home), killed);
        }
        drill.awaitTold("validator.signing", DrillInstallation.nameOf(home), System.currentTimeMillis());
    }

    /** The fifth is admitted while the wiped one is down, so the first block of the five needs it. */
    private static void wipeJoinAndReplace(Drill drill) throws IOException {
        DrillInstallation site = drill.site();
        int victim = drill.notifications("validator.missing", DrillInstallation.nameOf(site.homeOf(4)))
                        .isEmpty()
                ? 4
                : 3;
        String lost = DrillInstallation.nameOf(site.homeOf(victim));
        long wiped = drill.begin(WIPED);
        site.wipe(victim);
        drill.awaitTold("validator.missing", lost, wiped);

        drill.begin(FIFTH_JOINS);
        try (NetworkPages pages = new NetworkPages(site::url, drill.demo().getJsonArray("signIns"))) {
            drill.admit(pages, site.join());
            pages.assertProofCounts(site.url() + drill.item("SOLD"), 5);

            drill.begin(REPLACED);
            DrillInstallation.Joined replacement = site.replaceAsPrinted(victim);
            long removed = System.currentTimeMillis();
            pages.remove(lost);
            drill.awaitTold("validator.removed", lost, removed);
            drill.admit(pages, replacement);
        }
        assertThat(drill.names("validators", one -> true)).hasSize(5).doesNotContain(lost);
    }

    /** The worst moment: it is suspended until it is found with the lease for sending, and killed then. */
    private static void killTheSendingWebNode(Drill drill) throws IOException, SQLException {
        DrillInstallation site = drill.site();
        long server = Objects.requireNonNull(
                LauncherProcess.processes(site.secondHome).get("micro"));
        String id = Files.readString(site.secondHome.resolve("web-node")).strip();
        long killed = drill.begin(WEB_NODE_KILLED);
        try (Connection database = site.connect()) {
            String holders = JdbcStatements.texts(
                            database,
                            "SELECT table_schema FROM information_schema.tables WHERE table_name = 'outbox_lease'")
                    .stream()
                    .map(schema -> "SELECT COALESCE(holder, '') FROM " + schema + ".outbox_lease")
                    .collect(Collectors.joining(" UNION "));
            while (true) {
                assertThat(System.currentTimeMillis() - killed)
                        .as("the second node sends")
                        .isLessThan(WAIT_MAX.toMillis());
                LauncherProcess.signal("STOP", server);
                if (JdbcStatements.texts(database, holders).contains(id)) {
                    break;
                }
                LauncherProcess.signal("CONT", server);
                drill.trade().awaitScans(1);
            }
        }
        site.second().killEverything();
        drill.awaitTold("web-node.dead", DrillInstallation.nameOf(site.secondHome), killed);
        drill.trade().awaitSales();
    }

    private static void judge(Drill drill, Client brand) {
        for (String event : EVENTS) {
            System.out.println("drill: " + event + ": a sale was final after at most "
                    + drill.finality().longestMillis(event) + " ms");
        }
        drill.trade().assertEachIsSoldOnce(brand);
        assertThat(drill.trade().scans())
                .filteredOn(scan -> EVENTS.contains(scan.phase()) && !scan.isRight())
                .isEmpty();
        if (TestSize.isFull()) {
            assertThat(EVENTS)
                    .allSatisfy(event -> assertThat(drill.finality().longestMillis(event))
                            .as(event)
                            .isLessThan(PAUSE_MILLIS_MAX));
        }
    }

    private static void theWebNodeReturnsAndIsStoppedInOrder(Drill drill) throws IOException, SQLException {
        DrillInstallation site = drill.site();
        String name = DrillInstallation.nameOf(site.secondHome);
        long started = System.currentTimeMillis();
        site.startSecond();
        drill.awaitTold("web-node.running", name, started);
        site.second().close();
        try (Connection database = site.connect()) {
            assertThat(JdbcStatements.texts(database, "SELECT state FROM jitracecontrol.web_node_alert"))
                    .containsExactlyInAnyOrder("RUNNING", "STOPPED");
        }
    }
}
