package com.jitrace.chain.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs only by its name, because it needs the build of a release: {@code platform-ear/acceptance/shows/rolling-upgrade} makes one. */
class RollingUpgrade {
    private static final int FINALS_AT_EACH_STEP = 500;

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void validatorsOfAReleaseAreReplacedOneByOneUnderLoad(@TempDir Path folder) throws Exception {
        Path released = Path.of(System.getProperty("released.jar", "-Dreleased.jar names a chain.jar"));
        assertThat(released).exists();
        Path tests = Path.of(
                Four.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (Four four = new Four(folder, 4, 40)) {
            four.members.forEach(member -> member.classPath = released + File.pathSeparator + tests);
            four.startAll();
            work(four, 0);
            int upgraded = 0;
            for (Four.Member member : four.members) {
                // after a kill the new version must read what the release left unfinished
                if (upgraded % 2 == 0) {
                    member.stop();
                } else {
                    member.kill();
                }
                member.classPath = ChildJvm.CLASS_PATH;
                member.start();
                Four.await(member.home + " is up", () -> member.up);
                long height = member.head().height();
                work(four, ++upgraded);
                assertThat(member.head().height()).isGreaterThan(height);
            }
            four.endLevel();
            long[] read = four.stopAndCheck();
            System.out.println("rolling upgrade: " + four.finals.size() + " acknowledged, all there once, in " + read[1]
                    + " blocks equal on all");
        }
    }

    private static void work(Four four, int upgraded) throws InterruptedException {
        four.nextFinal();
        long from = System.currentTimeMillis();
        Four.await("batches are final", () -> four.lags(from, Long.MAX_VALUE).length >= FINALS_AT_EACH_STEP);
        long[] lags = four.lags(from, Long.MAX_VALUE);
        System.out.println(
                "rolling upgrade: " + upgraded + " of 4 are new, median to final " + lags[lags.length / 2] + " ms");
    }
}
