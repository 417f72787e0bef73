package com.jitrace.chain.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.gateway.ChainStandstill;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.node.peer.PeerStates;
import com.jitrace.chain.node.peer.Peers;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The view of the network that a node derives from the messages of the others. */
class NetworkStateBuilderTest {
    private long now = World.START;

    /** Other nodes that send what the test tells them to. */
    private static final class Others implements Peers {
        private Listener listener = (from, message) -> {};

        @Override
        public void start(Listener to) {
            listener = to;
        }

        @Override
        public List<String> names() {
            return List.of("v2", "v3", "v4");
        }

        @Override
        public void send(String to, PeerMessage message) {
            // messages of the node under test are ignored
        }

        @Override
        public void close() {
            // nothing to release
        }

        void say(String from, long height) {
            listener.heard(
                    from, new PeerMessage.Standing(height, Optional.empty(), World.START, Optional.empty(), 0, 0));
        }
    }

    private static ChainNetworkStatus.Validator named(Node node, String name) {
        return node.network().validators().stream()
                .filter(v -> v.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void whoeverIsSilentIsNotHeardAndTooFewOfThemAreAStandstill() {
        Others others = new Others();
        Genesis genesis = new Genesis(
                0,
                "overview.test/jitrace",
                List.of(new Genesis.Operator("op1", World.publicKey("operator"))),
                1,
                new ValidatorSet(IntStream.rangeClosed(1, 4)
                        .mapToObj(i -> new VerificationKey("v" + i, World.publicKey("v" + i)))
                        .toList()));
        try (Node node = Node.assemble(new Node.Parts(
                genesis,
                new NodeIdentity("v1", World.key("v1"), World.key("receipt")),
                new MemoryBlocks(),
                new MemoryState(),
                new DirectOrdering(),
                others,
                () -> Instant.ofEpochMilli(now)))) {
            assertThat(named(node, "v2").heardMillis()).isEmpty();
            assertThat(named(node, "v2").heard()).isFalse();
            others.say("v2", 7);
            others.say("v3", Long.MIN_VALUE);
            others.say("v4", Long.MAX_VALUE);
            now += PeerStates.SILENCE_MILLIS_MAX;
            others.say("v4", 8);
            assertThat(named(node, "v2").heard()).isTrue();
            assertThat(named(node, "v2").height()).contains(7L);
            assertThat(named(node, "v3").height()).isEmpty();
            assertThat(named(node, "v1").self()).isTrue();
            assertThat(node.network().faulty()).isEqualTo(1);
            assertThat(node.network().quorum()).isEqualTo(3);
            // a quorum is heard but there is no leader; batches are accepted all the same
            assertThat(node.standstill()).isEmpty();
            assertThat(node.network().standstill()).contains(new ChainStandstill.NobodyOrders());
            now += 1;
            assertThat(named(node, "v2").heard()).isFalse();
            assertThat(named(node, "v2").heardMillis()).contains(PeerStates.SILENCE_MILLIS_MAX + 1);
            assertThat(named(node, "v4").heard()).isTrue();
            assertThat(node.network().standstill()).contains(new ChainStandstill.TooFewHeard(2, 4, 3));
            assertThat(node.standstill()).contains(new ChainStandstill.TooFewHeard(2, 4, 3));
        }
    }

    @Test
    void theLagIsTheMedianOfTheNewestBlocks() {
        FinalityLatency lags = new FinalityLatency(1_000);
        lags.certified(999, 5_000);
        assertThat(lags.median()).as("a block that was only caught up").isEmpty();
        lags.certified(1_000, 900);
        assertThat(lags.median()).contains(new ChainNetworkStatus.Finality(0, 1));
        lags.certified(1_000, 1_500);
        lags.certified(1_000, 1_040);
        assertThat(lags.median()).contains(new ChainNetworkStatus.Finality(40, 3));
        for (int i = 0; i < FinalityLatency.BLOCKS_MAX; i++) {
            lags.certified(1_000, 1_007);
        }
        assertThat(lags.median()).contains(new ChainNetworkStatus.Finality(7, FinalityLatency.BLOCKS_MAX));
    }

    @Test
    void aReasonNamesNoFile() {
        assertThat(NetworkStateBuilder.withoutPaths(
                        "writing height 7 failed: /srv/jit race/x.seg: No space left; '/a/b' 3/4"))
                .isEqualTo("writing height 7 failed: (file) race/x.seg: No space left; '(file)' 3/4");
        assertThat(NetworkStateBuilder.withoutPaths("x".repeat(5_000))).hasSize(500);
    }
}
