package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.HostReply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.rules.Ratio;
import com.jitrace.rules.TestSize;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A long list of serials is adopted in time, and their verdicts cost little more than those of codes. */
@Tag("benchmark")
class AdoptionLoadIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final int SERIALS = TestSize.of("adoption.serials", 10_000_000, 200_000);
    private static final int CODES = 20_000;
    private static final int VERDICTS = 4_000;

    private final TestBrand brand = TestBrand.licensed("Moving in", SERIALS + 3L * CODES * 10, Duration.ofDays(365));
    private final SerialList list = new SerialList(brand, brand.gtin("Tablets"));

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void tenMillionSerialsAreAdoptedInTime(@TempDir Path folder) throws Exception {
        long begun = System.nanoTime();
        String job = list.upload(folder, IntStream.range(0, SERIALS));
        System.out.printf("adoption: uploaded after %.0f s%n", (System.nanoTime() - begun) / 1e9);
        APPLICATION.settleAndPublish();
        assertThat(brand.admin.read(job).getString("state")).isEqualTo("DONE");
        double seconds = (System.nanoTime() - begun) / 1e9;
        System.out.printf(
                "adoption: %d serials final after %.0f s, heap %d MB%n",
                SERIALS, seconds, Runtime.getRuntime().maxMemory() >> 20);
        Ratio.atMost("the adoption to 20 minutes", seconds, 1_200, 1);

        compareVerdicts();
    }

    /** In turns, each item once; the first half warms up. */
    private void compareVerdicts() {
        Batch own = brand.issued(brand.product("Drops"), CODES);
        long[] ofCodes = new long[VERDICTS];
        long[] ofSerials = new long[VERDICTS];
        for (int at = 0; at < VERDICTS; at++) {
            ofCodes[at] = nanos(own.gtin(), own.code(at));
            ofSerials[at] = nanos(list.gtin(), SerialList.serial((int) (at * 2_499_997L % SERIALS)));
        }
        Ratio.atMost("a serial's verdict to a code's, in ms", median(ofSerials), median(ofCodes), 2.2, 1.3);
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
