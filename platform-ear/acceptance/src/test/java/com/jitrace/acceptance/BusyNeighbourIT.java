package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.Ratio;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures a small brand alone, and beside a {@link BusyTenant}. Let nothing else run on the machine. */
@Tag("benchmark")
class BusyNeighbourIT {
    private static final int ITEMS = 20_000;
    private static final int SCANS_A_SECOND = 20;
    private static final int SALES_A_SECOND = 4;
    private static final int SMALL_FILE_ROWS = 50;
    private static final int SMALL_FILE_EACH_SECONDS = 10;
    private static final int WARM_UP_SECONDS = 30;
    private static final int WARM_UP_FACTOR = 6;
    private static final int ALONE_SECONDS = 30;
    private static final int BESIDE_SECONDS = 60;
    private static final int CLIENTS = 32;
    private static final Duration ASKED_EACH = Duration.ofMillis(5);
    private static final double SLOWDOWN_MAX = 2;

    /** Milliseconds since a request was due, in rising order. */
    private record Times(List<Double> millis) {
        static Times of(List<Future<Double>> answers) throws InterruptedException, ExecutionException {
            List<Double> millis = new ArrayList<>();
            for (Future<Double> answer : answers) {
                millis.add(answer.get());
            }
            return new Times(millis.stream().sorted().toList());
        }

        double percentile(int percent) {
            return millis.get(Math.ceilDiv(millis.size() * percent, 100) - 1);
        }

        void print(String what) {
            MeasuredProduct.say(
                    "%s: %d, p50 %.1f, p90 %.1f, p95 %.1f, max %.0f ms",
                    what, millis.size(), percentile(50), percentile(90), percentile(95), percentile(100));
        }
    }

    private record Round(Times scans, Times sales) {}

    @Test
    void aSmallBrandImportsSellsAndIsScannedBesideOneAtItsLimits() throws Exception {
        try (MeasuredProduct product = new MeasuredProduct(Running.newHome("neighbour"))) {
            BusyTenant busy = new BusyTenant(product.url());
            SmallBrand small = new SmallBrand(product);
            busy.warmUp();
            measure("warm-up", small, WARM_UP_SECONDS, WARM_UP_FACTOR);
            product.awaitQuiet();

            Round alone = measure("alone", small, ALONE_SECONDS, 1);
            long begun = System.nanoTime();
            double server = product.serverSeconds();
            double database = product.databaseSeconds();
            busy.start();
            Round beside = measure("beside", small, BESIDE_SECONDS, 1);
            MeasuredProduct.say(
                    "processor time meanwhile: server %.0f s, database %.0f s",
                    product.serverSeconds() - server, product.databaseSeconds() - database);
            Map<String, Integer> done = busy.finish();
            MeasuredProduct.say("the busy brand in %.0f s: %s", (System.nanoTime() - begun) / 1e9, done);

            assertThat(done).containsKeys("files recorded", "files checked", "orders printed", "lists exported");
            Assertions.assertAll(
                    () -> judge("scans", beside.scans(), alone.scans()),
                    () -> judge("sales until final", beside.sales(), alone.sales()));
        }
    }

    private static void judge(String what, Times beside, Times alone) {
        Ratio.atMost(what + " beside to alone, p95 in ms", beside.percentile(95), alone.percentile(95), SLOWDOWN_MAX);
    }

    private static Round measure(String name, SmallBrand small, int seconds, int factor) throws Exception {
        try (ScheduledExecutorService clients = Executors.newScheduledThreadPool(CLIENTS)) {
            List<Future<Double>> scans = spread(clients, seconds * SCANS_A_SECOND * factor, seconds, small::scan);
            List<Future<Double>> sales = spread(clients, seconds * SALES_A_SECOND * factor, seconds, small::sell);
            List<Future<Double>> files =
                    spread(clients, seconds / SMALL_FILE_EACH_SECONDS, seconds, small::importSales);
            Round round = new Round(Times.of(scans), Times.of(sales));
            round.scans().print(name + ", scans");
            round.sales().print(name + ", sales until final");
            Times.of(files).print(name + ", small imports until final");
            return round;
        }
    }

    /** Each request is due at its time, however long the earlier ones take. */
    private static List<Future<Double>> spread(
            ScheduledExecutorService clients, int count, int seconds, Callable<?> request) {
        long begin = System.nanoTime();
        List<Future<Double>> answers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            long due = begin + (2L * i + 1) * TimeUnit.SECONDS.toNanos(seconds) / (2L * count);
            answers.add(clients.schedule(
                    () -> {
                        request.call();
                        return (System.nanoTime() - due) / 1e6;
                    },
                    due - System.nanoTime(),
                    TimeUnit.NANOSECONDS));
        }
        return answers;
    }

    /** A second brand, which uses each of its codes once. */
    private static final class SmallBrand {
        private final Client consumer;
        private final Client brand;
        private final Queue<String> codes = new ConcurrentLinkedQueue<>();

        SmallBrand(MeasuredProduct product) throws IOException {
            AdmittedBrand admitted = AdmittedBrand.admit(product, "Small Estate");
            consumer = Client.withKey(product, "");
            brand = Client.of(product, admitted.team(), "brand-admin");
            brand.awaitFinal(brand.accepted("/api/v1/products", "text/csv", "gtin,name\n" + admitted.gtin(1) + ",Tea"));
            String tea =
                    brand.get("/api/v1/products").asJsonArray().getJsonObject(0).getString("id");
            String batch = brand.postFinalOrder(tea, ITEMS).getString("batch");
            IssuedCodes.recordAll(brand, "releases", IssuedCodes.ranges(List.of(batch), ITEMS), IssuedCodes.HERE);
            brand.codes(batch).forEach(item -> codes.add(item[2]));
        }

        int scan() throws IOException, InterruptedException {
            HttpResponse<String> page = consumer.send("GET", "/c/" + codes.remove(), "text/plain", "");
            assertThat(page.body()).contains("data-state=\"OPEN\"");
            return page.statusCode();
        }

        JsonObject sell() throws IOException, InterruptedException {
            String code = codes.remove();
            HttpResponse<String> answer =
                    brand.sendOnce("/api/v1/sales", "{\"codes\":[\"" + code + "\"]" + IssuedCodes.HERE, code);
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(202);
            return awaitFinal((JsonObject) Client.read(answer.body()));
        }

        JsonObject importSales() throws IOException, InterruptedException {
            String file = Stream.generate(() -> codes.remove() + ",DE-HH")
                    .limit(SMALL_FILE_ROWS)
                    .collect(Collectors.joining("\n", "code,region\n", ""));
            HttpResponse<String> answer = brand.send("POST", "/api/v1/imports?act=sell", "text/csv", file);
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
            String id = ((JsonObject) Client.read(answer.body())).getString("id");
            return awaitFinal(brand.post("/api/v1/imports/" + id + "/commits", "{}"));
        }

        private JsonObject awaitFinal(JsonObject accepted) throws InterruptedException {
            String path = "/api/v1/submissions/"
                    + accepted.getJsonArray("submissions").getLast();
            JsonObject outcome;
            do {
                Thread.sleep(ASKED_EACH);
                outcome = (JsonObject) brand.get(path);
            } while (outcome.getString("state").equals("WAITING"));
            assertThat(outcome.getString("state")).as(outcome.toString()).isEqualTo("FINAL");
            return outcome;
        }
    }
}
