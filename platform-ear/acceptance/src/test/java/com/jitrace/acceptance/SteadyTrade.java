package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.process.DeadlinePoller;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Twenty scans a second of a good and a recalled item, as pages and JSON, and a till that sells, until it is closed. */
final class SteadyTrade implements AutoCloseable {
    /** Twenty take half a core of a node that has just started; lower it to try the setup on a busy machine. */
    private static final int SCANS_A_SECOND = Integer.getInteger("scans", 20);

    private static final int SALE_EACH_MILLIS = 1_000;
    private static final Pattern STATE = Pattern.compile("(?:data-state=|\"state\":)\"([A-Z_]+)\"");

    /** @param answer what was asked, the status and the state, like "good page 200 OPEN" */
    record Scan(String phase, String answer, long millis) {}

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(2);
    private final Queue<CompletableFuture<Scan>> scans = new ConcurrentLinkedQueue<>();
    private final Queue<String> sold = new ConcurrentLinkedQueue<>();
    private final List<Future<?>> tasks;
    private volatile String phase = "start";

    SteadyTrade(String url, String good, String recalled, String apiKey, List<String> forSale) {
        AtomicInteger count = new AtomicInteger();
        tasks = List.of(
                timer.scheduleAtFixedRate(
                        () -> {
                            int number = count.getAndIncrement();
                            boolean isGood = number % 2 == 0;
                            scan(isGood ? "good" : "recalled", url + (isGood ? good : recalled), number % 4 < 2);
                        },
                        0,
                        1_000 / SCANS_A_SECOND,
                        TimeUnit.MILLISECONDS),
                timer.scheduleWithFixedDelay(
                        () -> sell(url, apiKey, forSale.get(sold.size())), 0, SALE_EACH_MILLIS, TimeUnit.MILLISECONDS));
    }

    void begin(String next) {
        phase = next;
    }

    /** Returns when the scans of so many seconds were sent. */
    void awaitScans(int seconds) {
        int wanted = scans.size() + seconds * SCANS_A_SECOND;
        assertThat(DeadlinePoller.await(Duration.ofMinutes(3), () -> scans.size() >= wanted))
                .isTrue();
    }

    void awaitSales() {
        int before = sold.size();
        assertThat(DeadlinePoller.await(Duration.ofMinutes(3), () -> sold.size() > before + 2))
                .as("sales go on after: " + phase)
                .isTrue();
    }

    List<Scan> scans() {
        return scans.stream().map(CompletableFuture::join).toList();
    }

    /** The codes whose sale was acknowledged. */
    List<String> sold() {
        return List.copyOf(sold);
    }

    private void scan(String item, String address, boolean page) {
        long begun = System.nanoTime();
        scans.add(http.sendAsync(
                        request(address)
                                .header("Accept", page ? "text/html" : "application/json")
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .thenApply(answer -> answer.statusCode() + " "
                        + STATE.matcher(answer.body())
                                .results()
                                .map(state -> state.group(1))
                                .findFirst()
                                .orElse("-"))
                .exceptionally(Throwable::toString)
                .thenApply(answer -> new Scan(
                        phase,
                        item + (page ? " page " : " json ") + answer,
                        Duration.ofNanos(System.nanoTime() - begun).toMillis())));
    }

    /** Like a till, it repeats a sale with the same key until it is acknowledged. */
    private void sell(String url, String apiKey, String code) {
        HttpRequest sale = request(url + "/api/v1/sales")
                .header("Authorization", "Bearer " + apiKey)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", code)
                .POST(HttpRequest.BodyPublishers.ofString("{\"codes\":[\"" + code + "\"],\"region\":\"FR-ARA\"}"))
                .build();
        if (http.sendAsync(sale, HttpResponse.BodyHandlers.discarding())
                .handle((answer, fault) -> fault == null && answer.statusCode() == 202)
                .join()) {
            sold.add(code);
        }
    }

    private static HttpRequest.Builder request(String address) {
        return HttpRequest.newBuilder(URI.create(address)).timeout(Duration.ofSeconds(30));
    }

    @Override
    public void close() {
        tasks.forEach(task -> task.cancel(false));
        timer.close();
        http.close();
        scans().stream()
                .collect(Collectors.groupingBy(
                        scan -> scan.phase() + ": " + scan.answer(),
                        LinkedHashMap::new,
                        Collectors.summarizingLong(Scan::millis)))
                .forEach((answer, times) ->
                        System.out.printf("%s: %d, at most %d ms%n", answer, times.getCount(), times.getMax()));
        System.out.println(sold.size() + " sales were acknowledged");
    }
}
