package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.rules.Ratio;
import com.jitrace.rules.ReferenceWork;
import com.jitrace.rules.TestSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Times large files in random order, from the upload until their records are final and projected. */
@Tag("benchmark")
@Tag("always")
class LargeFilesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final int ROWS = TestSize.of("files.rows", 100_000, 630);
    private static final int SHIFT_BOTTLES = 20_000;
    private static final TestBrand BRAND =
            TestBrand.licensed("Large files", 4L * ROWS + 2 * SHIFT_BOTTLES, Duration.ofDays(30));
    private static final AtomicInteger UNITS = new AtomicInteger();

    @Test
    void aLinesFile() {
        growsWithItsRows("line", LargeFilesIT::line);
    }

    @Test
    void aFileOfSales() {
        growsWithItsRows("sales", LargeFilesIT::sales);
    }

    @Test
    void aFileOfItemPassports() {
        BRAND.admin.post("packs/battery", Body.of("enabled", true)).expect(200);
        try {
            growsWithItsRows("passports", LargeFilesIT::passports);
        } finally {
            BRAND.admin.post("packs/battery", Body.of("enabled", false)).expect(200);
        }
    }

    /** The reference work takes 100 ms on the documented host, so the limit there is 30 s. */
    @Test
    @EnabledIf("com.jitrace.rules.TestSize#isFull")
    void aShiftOfBottles() {
        line(SHIFT_BOTTLES / 10);
        ReferenceWork.atMost("the shift", line(SHIFT_BOTTLES), 300);
    }

    private interface TimedImport {
        /** Imports so many rows and checks the result. */
        double millis(int rows);
    }

    private static void growsWithItsRows(String what, TimedImport file) {
        if (!TestSize.isFull()) {
            file.millis(ROWS);
            return;
        }
        // a cold start would make the reference too long
        file.millis(ROWS / 20);
        double tenth = file.millis(ROWS / 10);
        Ratio.atMost(what + " to a tenth of the rows, in ms", file.millis(ROWS), tenth, 12);
    }

    private static double line(int rows) {
        Batch wine = BRAND.issued(BRAND.product("Wine"), rows);
        int cases = UNITS.getAndAdd(rows);
        int pallets = UNITS.getAndAdd(rows);
        String file = file(wine, at -> sscc(cases + at / 6) + "," + sscc(pallets + at / 600) + ",Shift 1");
        double millis =
                time("line", rows, () -> BRAND.user.csv("packing-files?region=CN-SC", "code,case,pallet,lot", file));
        assertThat(number(
                        "SELECT SUM(r.last_index - r.first_index + 1) FROM rm_run r JOIN rm_unit u ON u.id = r.unit WHERE r.ref = ? AND r.lot <> '' AND u.inside <> ''",
                        wine.ref()))
                .isEqualTo(rows);
        return millis;
    }

    private static double sales(int rows) {
        Batch wine = BRAND.released(BRAND.product("Wine"), rows);
        List<String> places = List.of("DE-HH,Hamburg", "DE-BY,München", "CN-SC,成都", "FR-ARA,Lyon");
        String file = file(wine, at -> places.get(at % places.size()));
        double millis = time(
                "sales",
                rows,
                () -> BRAND.user.post(
                        "imports/"
                                + BRAND.user
                                        .csv("imports?act=sell", "code,region,city", file)
                                        .expect(201)
                                        .object()
                                        .getString("id")
                                + "/commits",
                        Body.EMPTY));
        assertThat(number(
                        "SELECT SUM(IF(status = 'sold', last_index - first_index + 1, BIT_COUNT(sold_bits))) FROM rm_run WHERE ref = ?",
                        wine.ref()))
                .isEqualTo(rows);
        return millis;
    }

    private static double passports(int rows) {
        Batch batteries = BRAND.issued(BRAND.product("Battery"), rows);
        String file = file(batteries, at -> "S" + at + ",13." + at % 10 + "," + at % 900);
        double millis = time(
                "passports", rows, () -> BRAND.user.csv("passports/imports", "code,serial,capacity-now,cycles", file));
        assertThat(number(
                        "SELECT COUNT(*) FROM passport_version v JOIN rm_lot a ON a.id = v.anchor WHERE v.product_id = ?",
                        batteries.product()))
                .isEqualTo(rows);
        return millis;
    }

    private static String sscc(int number) {
        return Sscc.withCheck("4950600%010d".formatted(number)).value();
    }

    private static String file(Batch batch, IntFunction<String> otherCells) {
        List<String> codes = new ArrayList<>(batch.codes());
        Collections.shuffle(codes, new Random(43));
        return IntStream.range(0, codes.size())
                .mapToObj(at -> codes.get(at) + "," + otherCells.apply(at))
                .collect(Collectors.joining("\n"));
    }

    private static double time(String what, int rows, Supplier<Reply> upload) {
        long processor = processorMillis();
        long begun = System.nanoTime();
        upload.get().expect(202);
        long answered = System.nanoTime();
        APPLICATION.settleAndPublish();
        double millis = (System.nanoTime() - begun) / 1e6;
        System.out.printf(
                Locale.ROOT,
                "%s: %,d rows answered in %.1f s, final in %.1f s; processor with the database %.1f s; heap limit %d MB%n",
                what,
                rows,
                (answered - begun) / 1e9,
                millis / 1e3,
                (processorMillis() - processor) / 1e3,
                Runtime.getRuntime().maxMemory() >> 20);
        return millis;
    }

    private static long processorMillis() {
        return Stream.concat(
                        Stream.of(ProcessHandle.current()),
                        ProcessHandle.current().descendants())
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .mapToLong(Duration::toMillis)
                .sum();
    }

    private static long number(String query, String value) {
        return TestSessions.inTransaction(BRAND.organisation.id(), Sql.of(query, value)::number);
    }
}
