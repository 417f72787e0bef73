package com.jitrace.chain.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.TestSeed;
import com.jitrace.rules.TestSize;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Four real validators under load, and the failure of some of them. */
@Tag("deep-chain")
class FourIT {
    /** Only printed beside the measured times, because other processes may use the machine. */
    private static final long GOES_ON_MILLIS_TARGET = 5_000;

    private static final int EVENTS_A_SECOND = 4 * 1_000 / Four.LOAD_MILLIS;

    private static final int KILLS = TestSize.of("four.kills", 50, 2, 1);

    @TempDir
    Path folder;

    @Test
    void whoeverIsKilledTheOthersGoOnWithTwoOfFourNobodyDoesAndAllBackAreEqual() throws Exception {
        try (Four four = new Four(folder, 4, Four.LOAD_MILLIS)) {
            four.startAll();
            four.nextFinal();
            List<Long> gaps = new ArrayList<>();
            for (Four.Member member : four.members) {
                member.kill();
                gaps.add(four.nextFinal());
                member.start();
                Four.await(member.home + " is up", () -> member.up);
                // three of four must vote, so all must be level before the next one is stopped
                member.awaitHeight(highest(four));
                four.nextFinal();
            }
            Four.Member first = four.members.get(0);
            Four.Member second = four.members.get(1);
            four.members.get(2).kill();
            four.members.get(3).kill();
            long before = System.currentTimeMillis();
            Four.await("503 with a reason", () -> first.busyAt > before && second.busyAt > before);
            String reason = first.awaitBusy("2 of 4 validators can be reached, 3 are needed");
            long height = first.head().height();
            assertThat(height).isPositive();
            four.members.get(2).start();
            four.members.get(3).start();
            long back = four.nextFinal();
            four.endLevel();
            long[] read = four.stopAndCheck();
            System.out.println("four validators, " + EVENTS_A_SECOND
                    + " events/s: one killed after the other, the next one final after "
                    + gaps
                    + " ms (target " + GOES_ON_MILLIS_TARGET + ", "
                    + (gaps.stream().allMatch(g -> g <= GOES_ON_MILLIS_TARGET) ? "met" : "MISSED")
                    + "); two down: \"" + reason + "\"; both back: " + back + " ms; " + four.finals.size()
                    + " acknowledged, all there once, of " + read[2] + " in " + read[1] + " blocks equal on all");
        }
    }

    private static long highest(Four four) throws InterruptedException {
        long highest = 0;
        for (Four.Member member : four.members) {
            highest = Math.max(highest, member.head().height());
        }
        return highest;
    }

    @Test
    @Tag("always")
    void whateverIsKilledUnderLoadNothingAcknowledgedIsLostOrThereTwice() throws Exception {
        long seed = TestSeed.or(20261129);
        Random random = new Random(seed);
        try (Four four = new Four(folder, 4, Four.LOAD_MILLIS)) {
            four.startAll();
            four.nextFinal();
            for (int kill = 0; kill < KILLS; kill++) {
                Four.Member member = four.members.get(random.nextInt(four.members.size()));
                member.kill();
                TimeUnit.MILLISECONDS.sleep(random.nextInt(500));
                member.start();
                Four.await(member.home + " is up", () -> member.up);
                four.nextFinal();
            }
            four.endLevel();
            long[] read = four.stopAndCheck();
            System.out.println("four validators under " + EVENTS_A_SECOND + " events/s (seed " + seed + "): " + KILLS
                    + " kill -9, "
                    + four.finals.size() + " acknowledged, all there once, of " + read[2] + " in " + read[1]
                    + " blocks; the same state root on all four");
        }
    }
}
