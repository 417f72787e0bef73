package com.jitrace.chain.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.Shown;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Thousands of runs. {@code -Dsimulation.seed=} repeats a single one. */
@Tag("show-chain-5")
@Tag("everyday")
class SimulationIT {
    private static final long RUNS = Shown.size("simulation.runs", 10_000, 2_000);
    private static final int THREADS = 2;
    /** A generous limit, so that a busy machine does not make the test fail. */
    private static final long SECONDS_MAX = 600;

    @Test
    @Timeout(900)
    void everyPromiseHoldsInEveryRun() throws InterruptedException {
        Optional<Long> one = Optional.ofNullable(Long.getLong("simulation.seed"));
        Counts counts = new Counts();
        long begun = System.nanoTime();
        Optional<Seeds.Red> red = Simulation.runAll(one.orElse(0L), one.isPresent() ? 1 : RUNS, THREADS, counts);
        long seconds = (System.nanoTime() - begun) / 1_000_000_000;
        System.out.println("simulation: " + counts + "; " + seconds + " s on " + THREADS + " threads");
        red.ifPresent(r -> r.why().printStackTrace(System.out));
        assertThat(red)
                .as("live it again with -Dit.test=SimulationIT -Dsimulation.seed="
                        + red.map(Seeds.Red::seed).orElse(0L))
                .isEmpty();
        assertThat(seconds).as("seconds for " + counts.runs + " runs").isLessThanOrEqualTo(SECONDS_MAX);
    }
}
