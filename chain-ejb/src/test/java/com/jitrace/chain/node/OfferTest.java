package com.jitrace.chain.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.signing.SignedBatch;
import org.junit.jupiter.api.Test;

/** How batches reach the leader. */
class OfferTest extends Cluster {
    @Test
    void aNewLeaderGetsAtOnceWhatTheOldOneDidNotBringIn() throws InterruptedException {
        turns(5);
        submitted("v2", "brand");
        turns(5);
        cut.add("v1");
        SignedBatch lost = submitted("v2", "shop");
        assertThat(offeredTo("v1")).contains(lost);
        turns(1);
        leader = "v3";
        term++;
        SignedBatch behind = submitted("v2", "carrier");
        assertThat(offeredTo("v3")).as("it waits behind the first one").isEmpty();
        turns(1);
        assertThat(offeredTo("v3")).containsExactly(lost, behind);
        turns(30);
        assertThat(isFinal("v3", lost)).isTrue();
        assertThat(isFinal("v3", behind)).isTrue();
    }
}
