package com.jitrace.chain.adapter.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.node.propose.BlockOrdering;
import com.jitrace.chain.wiring.OwnPorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Three real Raft servers, and the entries that each of them delivered. */
final class ThreeServers implements AutoCloseable {
    static final List<String> NAMES = List.of("v1", "v2", "v3");
    static final int WAIT_SECONDS_MAX = 120;
    private static final int ASK_AGAIN_MILLIS = 50;

    /** One of its own, because servers of another test may run beside these. */
    private final String chain =
            HexFormat.of().toHexDigits(new Random().nextLong()).repeat(4);

    /** The last body that each was told of. */
    final Map<String, String> announced = new ConcurrentHashMap<>();

    private final Path home;
    private final Map<String, Integer> ports = new TreeMap<>();
    private final Map<String, RatisOrdering> running = new HashMap<>();
    private final Map<String, BlockingQueue<String>> seen = new HashMap<>();

    ThreeServers(Path home) throws IOException {
        this.home = home;
        for (String name : NAMES) {
            ports.put(name, OwnPorts.next());
        }
        for (String name : NAMES) {
            start(name);
        }
    }

    Map<String, String> addresses() {
        Map<String, String> addresses = new TreeMap<>();
        ports.forEach((name, port) -> addresses.put(name, "127.0.0.1:" + port));
        return addresses;
    }

    void start(String name) throws IOException {
        RatisOrdering ordering = new RatisOrdering(new RatisOrdering.Settings(
                home.resolve(name), chain, 0, name, addresses(), Set.copyOf(NAMES), Optional.empty()));
        BlockingQueue<String> bodies = new LinkedBlockingQueue<>();
        seen.put(name, bodies);
        running.put(name, ordering);
        ordering.start(new BlockOrdering.Consumer() {
            @Override
            public BlockOrdering.Taking ordered(long term, byte[] body) {
                bodies.add(new String(body, StandardCharsets.US_ASCII).strip());
                return BlockOrdering.Taking.DONE;
            }

            @Override
            public void announced(long term, byte[] body) {
                announced.put(name, new String(body, StandardCharsets.US_ASCII).strip());
            }
        });
    }

    void stop(String name) {
        RatisOrdering ordering = running.remove(name);
        if (ordering != null) {
            ordering.close();
        }
    }

    RatisOrdering leader() throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS_MAX);
        while (System.nanoTime() < end) {
            for (RatisOrdering one : running.values()) {
                if (one.leads()) {
                    return one;
                }
            }
            TimeUnit.MILLISECONDS.sleep(ASK_AGAIN_MILLIS);
        }
        throw new AssertionError("nobody leads after " + WAIT_SECONDS_MAX + " s");
    }

    /** Proposes again after a refusal, as a node does: on a busy machine the leader may change at any time. */
    void order(String body) throws InterruptedException, ExecutionException, TimeoutException {
        byte[] bytes = body.getBytes(StandardCharsets.US_ASCII);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS_MAX);
        while (!leader().propose(bytes).get(WAIT_SECONDS_MAX, TimeUnit.SECONDS)) {
            assertThat(System.nanoTime())
                    .as(body.strip() + " is ordered within " + WAIT_SECONDS_MAX + " s")
                    .isLessThan(end);
            TimeUnit.MILLISECONDS.sleep(ASK_AGAIN_MILLIS);
        }
    }

    /** The entries up to this one, inclusive. */
    List<String> upTo(String last, String name) throws InterruptedException {
        List<String> all = new ArrayList<>();
        while (true) {
            String body = seen.getOrDefault(name, new LinkedBlockingQueue<>()).poll(WAIT_SECONDS_MAX, TimeUnit.SECONDS);
            assertThat(body)
                    .as(name + " gets " + last + " within " + WAIT_SECONDS_MAX + " s; got " + all)
                    .isNotNull();
            all.add(body);
            if (all.contains(last)) {
                return all;
            }
        }
    }

    /** The entries since the last call. */
    List<String> heard(String name) {
        List<String> all = new ArrayList<>();
        seen.getOrDefault(name, new LinkedBlockingQueue<>()).drainTo(all);
        return all;
    }

    void until(String what, Callable<Boolean> there) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS_MAX);
        while (!there.call()) {
            assertThat(System.nanoTime())
                    .as(what + " within " + WAIT_SECONDS_MAX + " s")
                    .isLessThan(end);
            TimeUnit.MILLISECONDS.sleep(ASK_AGAIN_MILLIS);
        }
    }

    RatisOrdering one(String name) {
        return Optional.ofNullable(running.get(name)).orElseThrow();
    }

    @Override
    public void close() {
        NAMES.forEach(this::stop);
    }
}
