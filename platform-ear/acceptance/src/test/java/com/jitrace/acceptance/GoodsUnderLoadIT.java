package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.ReferenceWork;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures the gate, and a receipt beside a large sale. Let nothing else run on the machine. */
@Tag("benchmark")
class GoodsUnderLoadIT {
    private static final int SCANS_PER_SECOND = 20;
    private static final int SCAN_SECONDS = 30;
    private static final int LATER_ROUNDS = 3;
    private static final int SCANNERS = 8;
    private static final int SOLD = 10_000;

    private static DemoSite site;
    private static Trade trade;

    /** The p99 at the gate in each round, in milliseconds. */
    private static final List<Double> ROUNDS = new ArrayList<>();

    @BeforeAll
    static void startAndScan() throws Exception {
        site = DemoSite.open("goods-under-load", Map.of("JITRACE_JVM_OPTIONS", Running.MEASURED));
        trade = new Trade(site, DemoSite.DISTRIBUTOR);
        for (int round = 0; round <= LATER_ROUNDS; round++) {
            ROUNDS.add(scanAtANewGate());
        }
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    @Test
    void twentyScansASecondAreAsFastAsTheManualSays() {
        Assertions.assertAll(
                () -> ReferenceWork.atMost("p99 at the gate after the start", ROUNDS.getFirst(), 3.5, 1.2),
                () -> ReferenceWork.atMost("p99 at the gate in the last round", ROUNDS.getLast(), 1.1));
    }

    /** Returns the 99th percentile in milliseconds. */
    private static double scanAtANewGate() throws Exception {
        List<String> parts = trade.partsForTheGate(SCANS_PER_SECOND * SCAN_SECONDS + 1);
        String gate = trade.openGate();
        assertThat(trade.scan(gate, parts.getLast())).isEqualTo("ACCEPT");
        double[] millis = new double[parts.size() - 1];
        try (ScheduledExecutorService scanners = Executors.newScheduledThreadPool(SCANNERS)) {
            long begin = System.nanoTime();
            List<Future<Double>> answers = new ArrayList<>();
            for (int i = 0; i < millis.length; i++) {
                String part = parts.get(i);
                long due = begin + i * 1_000_000_000L / SCANS_PER_SECOND;
                answers.add(scanners.schedule(
                        () -> decidedAfter(gate, part, due), due - System.nanoTime(), TimeUnit.NANOSECONDS));
            }
            for (int i = 0; i < millis.length; i++) {
                millis[i] = answers.get(i).get();
            }
        }
        Arrays.sort(millis);
        System.out.printf(
                "gate: %d decisions at %d/s: p50 %.0f, p90 %.0f, p99 %.0f, max %.0f ms%n",
                millis.length,
                SCANS_PER_SECOND,
                percentile(millis, 50),
                percentile(millis, 90),
                percentile(millis, 99),
                percentile(millis, 100));
        return percentile(millis, 99);
    }

    /** Milliseconds since the part was due at the scanner, including waiting time for the scanner. */
    private static double decidedAfter(String gate, String part, long dueNanos) {
        assertThat(trade.scan(gate, part)).isEqualTo("ACCEPT");
        return (System.nanoTime() - dueNanos) / 1e6;
    }

    private static double percentile(double[] sorted, int percent) {
        return sorted[Math.ceilDiv(sorted.length * percent, 100) - 1];
    }

    @Test
    void aReceiptBesideAnotherOrganisationsLargeSaleIsFinalInTime() {
        Trade.Goods parcel = trade.shippedToPartner(100);
        List<JsonObject> sales = trade.sellEverySecond(trade.codes(trade.released(2 * SOLD)));
        long asked = System.nanoTime();
        trade.partnerReceives(parcel);
        long millis = (System.nanoTime() - asked) / 1_000_000;
        sales.forEach(trade.brand::awaitFinal);
        System.out.printf("receipt beside a sale of %,d scattered codes: final after %d ms%n", SOLD, millis);
        ReferenceWork.atMost("the receipt", (double) millis, 8);
    }
}
