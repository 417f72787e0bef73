package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.load.Tills;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.rules.TestSize;
import jakarta.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Steady scans of a good and a recalled item, as pages and JSON, and a till that sells, until it is closed. */
final class SteadyTrade implements AutoCloseable {
    /** Twenty take half a core of a node that has just started; the smaller sizes must also run on a busy machine. */
    private static final int SCANS_A_SECOND = TestSize.of("scans", 20, 2);

    private static final int SALE_EACH_MILLIS = TestSize.isFull() ? 250 : 1_000;
    private static final String ACCEPTED = "202 ";
    private static final Pattern STATE = Pattern.compile("(?:data-state=|\"state\":)\"([A-Z_]+)\"");

    /** @param answer what was asked, the status and the state, like "good page 200 OPEN" */
    record Scan(String phase, String answer, long millis) {
        boolean isRight() {
            return answer.matches("recalled \\w+ 200 RECALLED|good \\w+ 200 (OPEN|REPEATED)");
        }
    }

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(2);
    private final Queue<CompletableFuture<Scan>> scans = new ConcurrentLinkedQueue<>();
    private final Queue<String> sold = new ConcurrentLinkedQueue<>();
    private final Map<String, Integer> repeated = new ConcurrentSkipListMap<>();
    private final List<Future<?>> tasks;
    private final Tills.Listener listener;
    private volatile String phase = "start";
    /** When the till first sent the sale that is not acknowledged yet. */
    private OptionalLong sellingSince = OptionalLong.empty();

    SteadyTrade(
            String url, String good, String recalled, String apiKey, List<String> forSale, Tills.Listener listener) {
        this.listener = listener;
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

    /** Each sale that was acknowledged is in its item's journey exactly once, and the chain has refused none. */
    void assertEachIsSoldOnce(Client seller) {
        assertThat(DeadlinePoller.await(
                        Duration.ofMinutes(3),
                        () -> sales(seller, List.copyOf(sold).getLast()) > 0))
                .as("the last item is sold")
                .isTrue();
        assertThat(sold)
                .allSatisfy(code -> assertThat(sales(seller, code)).as(code).isOne());
        assertThat(seller.text("/api/v1/notices")).doesNotContain("refused");
    }

    private static long sales(Client seller, String code) {
        return seller
                .get("/api/v1/items/00000000000000/" + code)
                .asJsonObject()
                .getJsonArray("journey")
                .getValuesAs(JsonObject.class)
                .stream()
                .filter(step -> step.getString("act").equals("sell"))
                .count();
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
        long since = sellingSince.orElseGet(System::nanoTime);
        sellingSince = OptionalLong.of(since);
        String answer = http.sendAsync(sale, HttpResponse.BodyHandlers.ofString())
                .handle((response, fault) ->
                        fault == null ? response.statusCode() + " " + response.body() : fault.toString())
                .join();
        if (answer.startsWith(ACCEPTED)) {
            JsonObject accepted =
                    Client.read(answer.substring(ACCEPTED.length())).asJsonObject();
            listener.accepted(
                    accepted.getJsonArray("submissions").getJsonNumber(0).longValue(), since);
            sellingSince = OptionalLong.empty();
            sold.add(code);
        } else {
            repeated.merge(phase + ": " + answer.replaceAll("(?s) .*\"code\":\"(\\w+).*| <.*", " $1"), 1, Integer::sum);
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
        System.out.println(sold.size() + " sales were acknowledged; repeated after " + repeated);
    }
}
