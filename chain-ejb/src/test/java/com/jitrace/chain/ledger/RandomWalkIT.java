package com.jitrace.chain.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.TestSeed;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Longer walks than {@link RandomWalkTest}, with other seeds. */
@Tag("deep-chain")
@Tag("computing")
class RandomWalkIT {
    private static final int WALKS = 30;

    @Test
    void longWalksKeepThePromises() {
        Map<String, Integer> taken = RandomWalk.walks(TestSeed.or(1_000), WALKS, 400);
        System.out.println(WALKS + " random walks of 400 steps: " + taken);
        assertThat(taken).containsKey("disassemble");
    }
}
