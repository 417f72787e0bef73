package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.testing.Crash;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.TestBrand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A long list of serials is adopted although its job is killed halfway. */
@Tag("deep-app")
class AdoptionKillIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final int SERIALS = 200_000;
    private static final int FURTHER_SERIALS = 20_000;
    static final Duration LEASE = Duration.ofSeconds(151);

    private final TestBrand brand = TestBrand.licensed("Interrupted", 2L * SERIALS, Duration.ofDays(365));
    private final SerialList list = new SerialList(brand, brand.gtin("Tablets"));

    @Test
    void aListIsAdoptedWholeAcrossAKill(@TempDir Path folder) throws Exception {
        String job = list.upload(folder, IntStream.range(0, SERIALS));
        killHalfway();
        assertThat(brand.admin.read(job).getInt("done")).isBetween(SERIALS / 8, SERIALS / 2);
        assertThat(IntStream.range(0, 20).mapToObj(list::state)).containsOnly("MISTYPED");

        APPLICATION.clock().move(LEASE);
        APPLICATION.upkeep();
        APPLICATION.settleAndPublish();
        assertThat(brand.admin.read(job).getString("state")).isEqualTo("DONE");
        assertThat(IntStream.of(0, SERIALS / 2, SERIALS - 1).mapToObj(list::state))
                .containsOnly("NOT_RELEASED");

        String second = list.upload(
                folder,
                IntStream.concat(IntStream.range(SERIALS, SERIALS + FURTHER_SERIALS), IntStream.of(SERIALS - 1)));
        APPLICATION.settleAndPublish();
        assertThat(brand.admin.get(second).text()).contains("FAILED", "row " + (FURTHER_SERIALS + 1));
        assertThat(list.state(SERIALS)).isEqualTo("UNKNOWN");
    }

    /** The clock runs meanwhile, because progress is stored once a second. */
    private static void killHalfway() throws Exception {
        Crash crash = new Crash(SERIALS / 50_000, Set.of("SerialIndexJob.indexPart"));
        try (ScheduledExecutorService ticks = Executors.newSingleThreadScheduledExecutor()) {
            Future<?> ticking = ticks.scheduleAtFixedRate(
                    () -> APPLICATION.clock().move(Duration.ofSeconds(1)), 0, SERIALS / 10_000, TimeUnit.MILLISECONDS);
            crash.during(() -> APPLICATION.takeTurn(WorkKind.JOBS));
            ticking.cancel(false);
        }
        assertThat(crash.hasHappened()).isTrue();
    }
}
