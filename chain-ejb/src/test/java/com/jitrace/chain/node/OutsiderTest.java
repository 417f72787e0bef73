package com.jitrace.chain.node;

import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.key;
import static com.jitrace.chain.ledger.World.party;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.block.BlockBuilder;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.GovernanceStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.entry.ValidatorChangeStatement;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.SignedBatch;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The validator set changes while the node runs without peers. */
class OutsiderTest {
    private int nonces;

    private void finalBatch(Node node, Statement statement) throws InterruptedException {
        SignedBatch batch = new BatchSigner(node.genesis().chainId(), id("brand"), id("brand key"), key("brand"))
                .sign(id("nonce " + nonces++), System.currentTimeMillis() + 300_000, List.of(statement));
        node.submit(batch);
        while (!(node.outcome(batch.batchId()) instanceof BatchOutcome.Final)
                && node.head().haltReason().isEmpty()) {
            node.awaitBlockAfter(node.head().height(), 50);
        }
    }

    private static Statement approved(Node node, GovernanceStatement statement) {
        return GovernanceOperatorSet.sign(statement, node.genesis().chainId(), "op1", World.key("operator"));
    }

    /** One vote is no quorum of two: the node halts, and final blocks stay. */
    @Test
    void aSecondValidatorIsWaitedForFromTheSecondBlockOn() throws InterruptedException {
        MemoryBlocks blocks = new MemoryBlocks();
        try (Node node = Node.start(MemoryNodeTest.parts(blocks, new MemoryState()))) {
            finalBatch(node, approved(node, party("brand")));
            String v2 = new VerificationKey("v2", World.publicKey("v2")).text();
            finalBatch(
                    node,
                    approved(node, new ValidatorChangeStatement(List.of(), Optional.of(v2), Optional.empty(), 1)));
            long h = node.head().height();
            finalBatch(node, approved(node, party("shop")));
            assertThat(node.head().height()).isEqualTo(h + 1);
            finalBatch(node, approved(node, party("carrier")));
            assertThat(node.head().height()).isEqualTo(h + 1);
            assertThat(node.head().haltReason())
                    .hasValueSatisfying(why -> assertThat(why).contains("no quorum"));
        }
    }

    @Test
    void aNodeThatIsNoValidatorDoesNotVoteAndSaysSo() {
        World world = new World();
        MemoryBlocks blocks = new MemoryBlocks();
        MemoryState state = new MemoryState();
        NodeIdentity stranger = new NodeIdentity("v9", World.key("v9"), World.key("receipt"));
        Node.Parts parts =
                new Node.Parts(world.genesis, stranger, blocks, state, new DirectOrdering(), Clock.systemUTC());
        BlockPipeline chain = new BlockPipeline(parts, world.ledger, id -> Optional.empty(), new Unwatched());
        chain.recover();
        String set = world.genesis.validatorSet().hash().hex();
        new BlockProposalVoteDecider(parts, chain, (term, fault) -> {
                    throw new AssertionError(fault);
                })
                .ordered(
                        1,
                        new BlockBuilder(world.ledger, chain.tip(), state.state(), World.START)
                                .close(0, "v1", set)
                                .body());
        assertThat(blocks.height()).isZero();
        assertThat(chain.haltReason()).hasValueSatisfying(why -> assertThat(why).contains("does not vote"));
    }
}
