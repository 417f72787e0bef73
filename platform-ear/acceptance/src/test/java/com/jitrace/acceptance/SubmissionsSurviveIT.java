package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.TestSize;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Ends the system during submissions, by turns with SIGKILL for all processes and with SIGTERM for the launcher: every acknowledged submission must be
 * on the chain exactly once, and the read model must be correct. A stop also answers each request that the server has taken.
 */
@Tag("deep-installation")
@Tag("always")
class SubmissionsSurviveIT {
    private static final int ENDS = TestSize.of("survive.kills", 40, 1);
    /** A single round is longer, so that the clients are not through with it before the kill arrives. */
    private static final int A_ROUND = ENDS == 1 ? 200 : 50;

    private static final int SUBMISSIONS = A_ROUND * ENDS;
    private static final int SENT_BEFORE_THE_END_MIN = 5;
    private static final int SENT_BEFORE_THE_END_MAX = 45;
    private static final int CLIENTS = 4;
    private static final long SEED = 20;

    private final Path home = newHome();
    private final Map<Integer, String> acknowledged = new ConcurrentHashMap<>();
    private final List<IOException> unanswered = new CopyOnWriteArrayList<>();
    private volatile boolean refused;
    private List<String[]> codes = List.of();

    @Test
    void nothingAcknowledgedIsLostAndNothingHappensTwice() throws Exception {
        Random moments = new Random(SEED);
        for (int end = 0; end < ENDS; end++) {
            int endAfter = moments.nextInt(SENT_BEFORE_THE_END_MIN, SENT_BEFORE_THE_END_MAX);
            try (LauncherProcess running =
                    LauncherProcess.start(home, Map.of("JITRACE_DEMO", "true")).ready()) {
                Client brand = Client.of(running.url(), "brand-admin");
                if (codes.isEmpty()) {
                    codes = releasedCodes(brand);
                }
                submitUntilTheEnd(running, brand, end * A_ROUND, endAfter, end % 2 == 1);
            }
        }
        assertThat(crashes()).isEmpty();
        assertThat(acknowledged).hasSizeBetween(ENDS, SUBMISSIONS - 1);
        try (LauncherProcess again =
                LauncherProcess.start(home, Map.of("JITRACE_DEMO", "true")).ready()) {
            Client brand = Client.of(again.url(), "brand-admin");
            acknowledged
                    .values()
                    .forEach(submission -> assertThat(brand.outcome(submission).getString("state"))
                            .isEqualTo("FINAL"));
            int soldWithoutWord = 0;
            for (int i = 0; i < SUBMISSIONS; i++) {
                int sales = sales(brand, codes.get(i));
                if (acknowledged.containsKey(i)) {
                    assertThat(sales).as("sales of item " + i).isEqualTo(1);
                } else {
                    assertThat(sales).as("sales of item " + i).isLessThanOrEqualTo(1);
                    soldWithoutWord += sales;
                }
            }
            System.out.println("kills-under-load: " + ENDS + " ends under " + SUBMISSIONS + " submissions: "
                    + acknowledged.size() + " acknowledged, all final and once; " + soldWithoutWord
                    + " more were durable without their answer having arrived; 0 lost, 0 twice");
            theRebuiltReadModelIsEqual(brand);
        }
    }

    /** Four clients sell the items of one round; after a number of requests the system is stopped or killed. */
    private void submitUntilTheEnd(LauncherProcess running, Client brand, int first, int endAfter, boolean stopped)
            throws Exception {
        CountDownLatch sent = new CountDownLatch(endAfter);
        refused = false;
        unanswered.clear();
        ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
        for (int i = first; i < first + A_ROUND; i++) {
            int item = i;
            clients.execute(() -> {
                if (!refused) {
                    sell(brand, item, codes.get(item)[2]);
                }
                sent.countDown();
            });
        }
        sent.await();
        if (stopped) {
            running.close();
        } else {
            running.killEverything();
        }
        clients.shutdown();
        assertThat(clients.awaitTermination(120, TimeUnit.SECONDS)).isTrue();
        if (stopped) {
            assertThat(unanswered)
                    .as("requests that the server took and did not answer")
                    .isEmpty();
        }
    }

    /** Files that a JVM writes when it crashes. */
    private static List<Path> crashes() throws IOException {
        try (Stream<Path> here = Files.list(Path.of(""))) {
            return here.filter(file -> file.toString().startsWith("hs_err")).toList();
        }
    }

    private static Path newHome() {
        try {
            return Running.newHome("kill");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void theRebuiltReadModelIsEqual(Client brand) throws IOException, InterruptedException {
        for (int tries = 0; tries < 5; tries++) {
            JsonObject before = (JsonObject) brand.get("/api/v1/readmodel");
            HttpResponse<String> answer = brand.send("POST", "/api/v1/readmodel/rebuild", "application/json", "{}");
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            JsonObject after = (JsonObject) Client.read(answer.body());
            if (before.getInt("height") == after.getInt("height")) {
                assertThat(after.getString("digest")).isEqualTo(before.getString("digest"));
                System.out.println("kills-under-load: read model rebuilt to height " + after.getInt("height")
                        + ", digest " + after.getString("digest"));
                return;
            }
        }
        throw new AssertionError("blocks kept coming while the read model was rebuilt");
    }

    private void sell(Client brand, int item, String code) {
        try {
            HttpResponse<String> answer = brand.send(
                    "POST",
                    "/api/v1/sales",
                    "application/json",
                    "{\"codes\":[\"" + code + "\"],\"region\":\"FR-ARA\",\"city\":\"Lyon\"}");
            if (answer.statusCode() == 202) {
                acknowledged.put(
                        item,
                        ((JsonObject) Client.read(answer.body()))
                                .getJsonArray("submissions")
                                .get(0)
                                .toString());
            } else {
                refused = true;
            }
        } catch (ConnectException e) {
            refused = true; // the server takes no requests any more
        } catch (IOException e) {
            unanswered.add(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<String[]> releasedCodes(Client brand) {
        String product =
                brand.get("/api/v1/products").asJsonArray().getJsonObject(0).getString("id");
        JsonObject ordered = brand.postFinalOrder(product, SUBMISSIONS);
        String ref = ordered.getString("batch");
        brand.postFinal(
                "/api/v1/releases",
                "{\"batch\":\"" + ref + "\",\"first\":0,\"last\":" + (SUBMISSIONS - 1) + ",\"region\":\"FR-GES\"}");
        return brand.codes(ref);
    }

    private static int sales(Client brand, String[] row) {
        JsonObject verdict = (JsonObject) brand.get("/api/v1/items/" + row[1] + "/" + row[2]);
        return (int) verdict.getJsonArray("journey").getValuesAs(JsonObject.class).stream()
                .filter(step -> step.getString("act").equals("sell"))
                .count();
    }
}
