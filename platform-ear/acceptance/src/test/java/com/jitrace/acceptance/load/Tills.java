package com.jitrace.acceptance.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tills, each of which sends its next sale as soon as the last one is accepted. */
public final class Tills {

    private static final Pattern SUBMISSION = Pattern.compile("\"submissions\":\\[(\\d+)");

    /** An accepted request, with one of its codes. */
    public record Sale(long submission, String code, int items) {}

    /** Is told of each accepted request. */
    @FunctionalInterface
    public interface Listener {
        /** @param sentNanos when it was first sent, by {@link System#nanoTime} */
        void accepted(long submission, long sentNanos);
    }

    private final List<Integer> ports;
    private final Listener listener;
    private final String key;
    private final Iterator<String> codes;
    private final boolean idempotent;

    /**
     * Each request has an {@code Idempotency-Key}, as the manual tells tills.
     *
     * @param codes of the items in stock; each is sold once
     */
    public Tills(int port, String key, Iterator<String> codes) {
        this(List.of(port), key, codes, true, (submission, sentNanos) -> {});
    }

    public Tills withoutIdempotencyKeys() {
        return new Tills(ports, key, codes, false, listener);
    }

    /** The tills are spread evenly over the web nodes with these ports. */
    public Tills at(List<Integer> nodePorts, Listener told) {
        return new Tills(nodePorts, key, codes, idempotent, told);
    }

    private Tills(List<Integer> ports, String key, Iterator<String> codes, boolean idempotent, Listener listener) {
        this.listener = listener;
        this.idempotent = idempotent;
        this.ports = ports;
        this.key = key;
        this.codes = codes;
    }

    /** Sells at so many tills for so long, and returns the sales in the order of their submissions. Throws if one is not accepted. */
    public List<Sale> sell(int count, int itemsPerRequest, Duration time) {
        long end = System.nanoTime() + time.toNanos();
        try (ExecutorService threads = Executors.newFixedThreadPool(count)) {
            List<CompletableFuture<List<Sale>>> tills = IntStream.range(0, count)
                    .mapToObj(till -> CompletableFuture.supplyAsync(
                            () -> sellUntil(ports.get(till % ports.size()), end, itemsPerRequest), threads))
                    .toList();
            return tills.stream()
                    .flatMap(till -> till.join().stream())
                    .sorted(Comparator.comparingLong(Sale::submission))
                    .toList();
        }
    }

    public Sale sellOnce(int items) {
        try (Wire wire = new Wire(ports.getFirst())) {
            return send(wire, next(items));
        }
    }

    private List<Sale> sellUntil(int port, long end, int itemsPerRequest) {
        List<Sale> sales = new ArrayList<>();
        try (Wire wire = new Wire(port)) {
            while (System.nanoTime() < end) {
                sales.add(send(wire, next(itemsPerRequest)));
            }
        }
        return sales;
    }

    private Sale send(Wire wire, List<String> items) {
        long sent = System.nanoTime();
        Wire.Answer answer = wire.post(
                "/api/v1/sales",
                key,
                idempotent ? "Idempotency-Key: " + UUID.randomUUID() + "\r\n" : "",
                "{\"region\":\"DE-HH\",\"city\":\"Hamburg\",\"codes\":[\"" + String.join("\",\"", items) + "\"]}");
        Matcher submission = SUBMISSION.matcher(answer.body());
        if (answer.status() != 202 || !submission.find()) {
            throw new IllegalStateException("a sale was not accepted: " + answer);
        }
        long id = Long.parseLong(submission.group(1));
        listener.accepted(id, sent);
        return new Sale(id, items.getFirst(), items.size());
    }

    private synchronized List<String> next(int count) {
        return Stream.generate(codes::next).limit(count).toList();
    }
}
