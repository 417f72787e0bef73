package com.jitrace.app.testing;

import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.node.DirectOrdering;
import com.jitrace.chain.node.MemoryBlocks;
import com.jitrace.chain.node.MemoryState;
import com.jitrace.chain.node.Node;
import com.jitrace.chain.node.NodeIdentity;
import com.jitrace.chain.node.SteppedNode;
import com.jitrace.chain.signing.SecretKey;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** A chain with one validator and one operator in memory; it creates blocks only on request. */
public final class TestChain {
    /** The operator's name on the chain. */
    static final String OPERATOR = "op1";

    /** Every block must have a different time. */
    private static final Duration BETWEEN_BLOCKS = Duration.ofMillis(100);

    public static final SecretKey OPERATOR_KEY = key(1);
    private final ManualClock clock;
    private final SteppedNode node;

    TestChain(ManualClock clock) {
        this.clock = clock;
        SecretKey vote = key(2);
        Genesis genesis = new Genesis(
                0,
                "domain.test/jitrace",
                List.of(new Genesis.Operator(OPERATOR, OPERATOR_KEY.publicKey())),
                1,
                new ValidatorSet(List.of(new VerificationKey("v1", vote.publicKey()))));
        node = SteppedNode.start(new Node.Parts(
                genesis,
                new NodeIdentity("v1", vote, key(3)),
                new MemoryBlocks(),
                new MemoryState(),
                new DirectOrdering(),
                clock));
    }

    private static SecretKey key(int seed) {
        byte[] bytes = new byte[32];
        Arrays.fill(bytes, (byte) seed);
        return SecretKey.ofSeed(bytes);
    }

    ChainGateway gateway() {
        return node.gateway();
    }

    /** Certifies all submitted batches. */
    void advance() {
        do {
            clock.move(BETWEEN_BLOCKS);
        } while (node.step());
    }

    void close() {
        node.close();
    }
}
