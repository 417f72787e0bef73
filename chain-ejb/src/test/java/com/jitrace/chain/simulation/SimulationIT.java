package com.jitrace.chain.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.TestSeed;
import com.jitrace.rules.TestSize;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Thousands of runs. {@code -Dsimulation.seed=} repeats a single one. */
@Tag("always")
@Tag("deep-chain")
@Tag("computing")
class SimulationIT {
    private static final long RUNS = TestSize.of("simulation.runs", 10_000, 1_000, 500);
    private static final int THREADS = 2;

    @Test
    void everyPromiseHoldsInEveryRun() throws InterruptedException {
        Optional<Long> one = Optional.ofNullable(Long.getLong("simulation.seed"));
        Counts counts = new Counts();
        long begun = System.nanoTime();
        Optional<Seeds.Red> red =
                Simulation.runAll(one.orElse(TestSeed.or(0)), one.isPresent() ? 1 : RUNS, THREADS, counts);
        long seconds = (System.nanoTime() - begun) / 1_000_000_000;
        System.out.println("simulation: " + counts + "; " + seconds + " s on " + THREADS + " threads");
        red.ifPresent(r -> r.why().printStackTrace(System.out));
        assertThat(red)
                .as("live it again with .ci/test -pl chain-ejb -am -Dit.test=SimulationIT -Dsimulation.seed="
                        + red.map(Seeds.Red::seed).orElse(0L))
                .isEmpty();
    }
}
