package com.jitrace.app.goods.code;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.rules.TestSeed;
import com.jitrace.rules.TestSize;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Guessing must not find a code. */
@Tag("deep-databases")
@Tag("always")
class InventedCodesIT {
    private static final int THREADS = 2;
    private static final int INVENTED = TestSize.of("codes.invented", 10_000_000, 200_000, 50_000);
    private static final long SEED = TestSeed.or(20261124);
    private static final String REF = "7F3KQ";

    private record Tried(long tried, long accepted) {
        Tried plus(Tried other) {
            return new Tried(tried + other.tried, accepted + other.accepted);
        }
    }

    /** The largest possible batch, which accepts the most codes. */
    private static BatchCodeGenerator batch() {
        byte[] key = new byte[32];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) i;
        }
        return new BatchCodeGenerator(new BatchRef(REF), new Gtin("09506000134352"), BatchCodeGenerator.COUNT_MAX, key);
    }

    private static Tried onAllThreads(IntFunction<Callable<Tried>> parts) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            List<Future<Tried>> running = new ArrayList<>();
            for (int part = 0; part < THREADS; part++) {
                running.add(threads.submit(parts.apply(part)));
            }
            Tried all = new Tried(0, 0);
            for (Future<Tried> one : running) {
                all = all.plus(one.get());
            }
            return all;
        } finally {
            threads.shutdownNow();
        }
    }

    private static double seconds(long sinceNanos) {
        return (System.nanoTime() - sinceNanos) / 1e9;
    }

    @Test
    void inventedCodesOfAKnownBatchAreAllRefused() throws Exception {
        long begun = System.nanoTime();
        Tried all = onAllThreads(part -> () -> invented(part));
        System.out.printf(
                "invented codes: %,d random well-formed codes of a known batch, %d accepted, %.1f s%n",
                all.tried(), all.accepted(), seconds(begun));
        assertThat(all).isEqualTo(new Tried(INVENTED, 0));
    }

    private static Tried invented(int part) {
        BatchCodeGenerator batch = batch();
        SplittableRandom random = new SplittableRandom(SEED + part);
        long accepted = 0;
        StringBuilder text = new StringBuilder(Code.LENGTH);
        for (int n = 0; n < INVENTED / THREADS; n++) {
            text.setLength(0);
            text.append(REF);
            for (int i = 0; i < Code.BODY_SYMBOLS; i++) {
                text.append(CrockfordBase32.symbol(random.nextInt(CrockfordBase32.ALPHABET.length())));
            }
            if (batch.index(Code.withCheck(text.toString())).isPresent()) {
                accepted++;
            }
        }
        return new Tried(INVENTED / THREADS, accepted);
    }
}
