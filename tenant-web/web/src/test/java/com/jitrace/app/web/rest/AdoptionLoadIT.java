package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.testing.Crash;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.HostReply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.rules.Ratio;
import com.jitrace.rules.TestSize;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A long list of serials is adopted although its job is killed halfway, and their verdicts cost little more than those of codes. */
@Tag("benchmark")
class AdoptionLoadIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final int SERIALS = TestSize.of("adoption.serials", 10_000_000, 200_000);
    private static final int CODES = 20_000;
    private static final int VERDICTS = 4_000;
    static final Duration LEASE = Duration.ofSeconds(151);

    private final TestBrand brand = TestBrand.licensed("Moving in", SERIALS + 3L * CODES * 10, Duration.ofDays(365));
    private final String gtin = brand.gtin("Tablets");

    private static String serial(int index) {
        return HexFormat.of().toHexDigits(new SplittableRandom(index).nextLong());
    }

    private String upload(Path folder, IntStream indexes) throws IOException {
        Iterator<String> lines = indexes.mapToObj(AdoptionLoadIT::serial).iterator();
        try (InputStream file =
                Files.newInputStream(Files.write(folder.resolve("serials.csv"), (Iterable<String>) () -> lines))) {
            return "jobs/"
                    + brand.admin.stream("adoptions/lists?random=true&gtin=" + gtin, "text/csv", () -> file)
                            .expect(202)
                            .object()
                            .getString("job");
        }
    }

    private String state(int index) {
        return ApiClient.VISITOR.read("items/" + gtin + "/" + serial(index)).getString("state");
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void tenMillionSerialsAreAdoptedAcrossAKill(@TempDir Path folder) throws Exception {
        long begun = System.nanoTime();
        String job = upload(folder, IntStream.range(0, SERIALS));
        System.out.printf("adoption: uploaded after %.0f s%n", (System.nanoTime() - begun) / 1e9);
        killHalfway();
        assertThat(brand.admin.read(job).getInt("done")).isBetween(SERIALS / 8, SERIALS / 2);
        assertThat(IntStream.range(0, 20).mapToObj(this::state)).containsOnly("MISTYPED");
        APPLICATION.clock().move(LEASE);
        APPLICATION.upkeep();
        APPLICATION.settleAndPublish();
        assertThat(brand.admin.read(job).getString("state")).isEqualTo("DONE");
        double seconds = (System.nanoTime() - begun) / 1e9;
        System.out.printf(
                "adoption: %d serials final after %.0f s, heap %d MB%n",
                SERIALS, seconds, Runtime.getRuntime().maxMemory() >> 20);
        Ratio.atMost("the adoption and the killed job's lease to 20 minutes", seconds + LEASE.toSeconds(), 1_200, 1);

        String second =
                upload(folder, IntStream.concat(IntStream.range(SERIALS, SERIALS + CODES), IntStream.of(SERIALS - 1)));
        APPLICATION.settleAndPublish();
        assertThat(brand.admin.get(second).text()).contains("FAILED", "row " + (CODES + 1));
        assertThat(state(SERIALS)).isEqualTo("UNKNOWN");
        compareVerdicts();
    }

    /** The clock runs meanwhile, because progress is stored once a second. */
    private static void killHalfway() throws Exception {
        Crash crash = new Crash(SERIALS / 50_000, Set.of("IndexingSerials.indexPart"));
        try (ScheduledExecutorService ticks = Executors.newSingleThreadScheduledExecutor()) {
            Future<?> ticking = ticks.scheduleAtFixedRate(
                    () -> APPLICATION.clock().move(Duration.ofSeconds(1)), 0, SERIALS / 10_000, TimeUnit.MILLISECONDS);
            crash.during(() -> APPLICATION.takeTurn(WorkKind.JOBS));
            ticking.cancel(false);
        }
        assertThat(crash.hasHappened()).isTrue();
    }

    /** In turns, each item once; the first half warms up. */
    private void compareVerdicts() {
        Batch own = brand.issued(brand.product("Drops"), CODES);
        long[] ofCodes = new long[VERDICTS];
        long[] ofSerials = new long[VERDICTS];
        for (int at = 0; at < VERDICTS; at++) {
            ofCodes[at] = nanos(own.gtin(), own.code(at));
            ofSerials[at] = nanos(gtin, serial((int) (at * 2_499_997L % SERIALS)));
        }
        Ratio.atMost("a serial's verdict to a code's, in ms", median(ofSerials), median(ofCodes), 1.3);
    }

    private static long nanos(String product, String printed) {
        long begun = System.nanoTime();
        HostReply reply = HostReply.get("/api/v1/items/" + product + "/" + printed);
        long nanos = System.nanoTime() - begun;
        assertThat(reply.text()).contains("NOT_RELEASED", "codePath");
        return nanos;
    }

    private static double median(long[] nanos) {
        return Arrays.stream(nanos).skip(VERDICTS / 2).sorted().toArray()[VERDICTS / 4] / 1e6;
    }
}
