package com.jitrace.chain.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.gateway.LeaderFault;
import com.jitrace.chain.node.peer.PeerMessage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When shunning must not begin, and when it ends. The simulation has the lies themselves. */
class ShunningTest extends Cluster {
    @BeforeEach
    void theChainRuns() throws InterruptedException {
        turns(5);
    }

    private void complaints(String... senders) throws InterruptedException {
        for (String sender : senders) {
            member("v4").listener.heard(sender, new PeerMessage.Complaint(leader, LeaderFault.INVALID_BLOCK));
        }
        turns(1);
    }

    private void elect(String name) throws InterruptedException {
        leader = name;
        term++;
        turns(5);
    }

    @Test
    void neitherOneValidatorNorAnyNumberOfOtherNodesPutALeaderOut() throws InterruptedException {
        complaints("v2", "v2", "auditor", "another");
        assertThat(member("v4").shunned).isEmpty();
        complaints("v3");
        assertThat(member("v4").shunned).containsExactly("v1");
    }

    @Test
    void theBarEndsAfterTenMinutesAndTheReportStays() throws InterruptedException {
        complaints("v2", "v3");
        long at = now;
        elect("v2");
        now += 590_000;
        turns(15);
        assertThat(member("v4").shunned).containsExactly("v1");
        now += 10_000;
        turns(15);
        assertThat(member("v4").shunned).isEmpty();
        assertThat(member("v4").node().network().shunned())
                .containsExactly(new ChainNetworkStatus.Shunned("v1", LeaderFault.INVALID_BLOCK, at, false));
    }

    @Test
    void noMoreAreBarredThanCanBeDishonest() throws InterruptedException {
        complaints("v2", "v3");
        elect("v2");
        complaints("v1", "v3");
        assertThat(member("v4").shunned).containsExactly("v2");
    }

    @Test
    void theBarPausesWhileTheOthersAreNoQuorum() throws InterruptedException {
        complaints("v2", "v3");
        elect("v2");
        cut.add("v3");
        turns(60);
        assertThat(member("v4").shunned).isEmpty();
        cut.clear();
        turns(15);
        assertThat(member("v4").shunned).containsExactly("v1");
    }

    @Test
    void theBarEndsIfNobodyElseIsElected() throws InterruptedException {
        complaints("v2", "v3");
        turns(140);
        assertThat(member("v4").shunned).containsExactly("v1");
        turns(20);
        assertThat(member("v4").shunned).isEmpty();
    }
}
