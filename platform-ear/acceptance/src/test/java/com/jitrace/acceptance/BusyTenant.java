package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/** The demo's brand, which keeps its slots for tables and its threads for jobs full with the largest files. */
final class BusyTenant {
    private static final int ROWS = 100_000;
    private static final int RECORDED_FILES = 3;

    private final Client brand;
    private final String printed;
    private final Queue<String> unrecorded = new ConcurrentLinkedQueue<>();
    private final String checked;
    private final Map<String, Integer> done = new ConcurrentHashMap<>();
    private final List<Future<?>> loops = new ArrayList<>();
    private volatile boolean stopping;

    BusyTenant(String url) {
        brand = Client.of(url, "brand-admin");
        IssuedCodes codes = new IssuedCodes(url);
        codes.licence((RECORDED_FILES + 2L) * ROWS);
        String product =
                brand.get("/api/v1/products").asJsonArray().getJsonObject(0).getString("id");
        List<String> batches = codes.order(Collections.nCopies(RECORDED_FILES + 2, product), ROWS);
        printed = batches.getFirst();
        checked = sales(batches.get(1));
        batches.stream().skip(2).map(this::sales).forEach(unrecorded::add);
    }

    /** Releases the batch, and returns a file that sells its items in random order. */
    private String sales(String batch) {
        IssuedCodes.recordAll(brand, "releases", IssuedCodes.ranges(List.of(batch), ROWS), IssuedCodes.HERE);
        List<String[]> items = new ArrayList<>(brand.codes(batch));
        Collections.shuffle(items, new Random(118));
        return items.stream().map(item -> item[2] + ",DE-HH").collect(Collectors.joining("\n", "code,region\n", ""));
    }

    /** Lets the server compile what the loops do. */
    void warmUp() throws IOException, InterruptedException {
        export();
        print(ROWS / 4);
        record();
    }

    void start() {
        ExecutorService threads = Executors.newCachedThreadPool();
        loops.add(threads.submit(() -> repeat(this::record)));
        loops.add(threads.submit(() -> repeat(() -> check(checked))));
        loops.add(threads.submit(() -> repeat(() -> print(ROWS))));
        loops.add(threads.submit(() -> repeat(this::export)));
        threads.shutdown();
    }

    /** Waits for the work that has begun, fails if any failed, and returns how often each kind was done. */
    Map<String, Integer> finish() throws InterruptedException, ExecutionException {
        stopping = true;
        for (Future<?> loop : loops) {
            loop.get();
        }
        return new TreeMap<>(done);
    }

    private boolean repeat(Callable<String> work) throws Exception {
        while (!stopping) {
            done.merge(work.call(), 1, Integer::sum);
        }
        return true;
    }

    private String record() throws IOException, InterruptedException {
        String file = unrecorded.poll();
        if (file == null) {
            return check(checked);
        }
        JsonObject receipt = brand.post("/api/v1/imports/" + upload(file).getString("id") + "/commits", "{}");
        await(receipt.getString("job"));
        return "files recorded";
    }

    private String check(String file) throws IOException, InterruptedException {
        upload(file);
        return "files checked";
    }

    private JsonObject upload(String file) throws IOException, InterruptedException {
        HttpResponse<String> answer = brand.send("POST", "/api/v1/imports?act=sell", "text/csv", file);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
        return (JsonObject) Client.read(answer.body());
    }

    private String print(int labels) {
        String order = "{\"batch\":\"%s\",\"format\":\"PDF\",\"first\":0,\"last\":%d}".formatted(printed, labels - 1);
        await(brand.approve(brand.post("/api/v1/print-orders", order).getString("approval")));
        return "orders printed";
    }

    private String export() {
        JsonObject asked = brand.post("/api/v1/batches/" + printed + "/exports", "{\"format\":\"csv\"}");
        await(brand.approve(asked.getString("approval")));
        return "lists exported";
    }

    private void await(String job) {
        JsonObject ended = brand.job(job);
        assertThat(ended.getString("state")).as(ended.toString()).isEqualTo("DONE");
    }
}
