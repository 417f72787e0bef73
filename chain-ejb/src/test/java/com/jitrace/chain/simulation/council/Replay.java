package com.jitrace.chain.simulation.council;

import com.jitrace.chain.adapter.segment.SegmentBlockStore;
import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.block.BlockValidation;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.merkle.StateMerkleTree;
import com.jitrace.chain.node.MemoryState;
import com.jitrace.chain.simulation.BrokenPromise;
import com.jitrace.chain.simulation.Promise;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Verifies the log of every honest member by a replay from the genesis. */
record Replay(Genesis genesis, Record record, Customers customers) {
    void audit(List<Member> honest) throws IOException {
        for (Member member : honest) {
            SegmentBlockStore blocks = member.disk.blocks(genesis.chainId());
            BlockValidation succession =
                    new BlockValidation(new Ledger((batch, key) -> true, member.epochs()), genesis.chainId());
            MemoryState replay = new MemoryState();
            StateOverlay start = new StateOverlay(replay.state());
            Ledger.begin(start, genesis);
            start.seal();
            ChainTip tip = ChainTip.before(genesis);
            replay.begin(tip, start);
            Map<String, Long> places = new HashMap<>();
            for (long height = 1; height <= blocks.certified(); height++) {
                byte[] body = blocks.body(height);
                record.certified(height, body, blocks.certificate(height));
                BlockValidation.Result result = succession.judge(tip, replay.state(), body);
                if (result instanceof BlockValidation.Invalid invalid) {
                    throw new BrokenPromise(Promise.C2, member.name + " height " + height + ": " + invalid.why());
                }
                ExecutedBlock block = ((BlockValidation.Valid) result).block();
                replay.commit(block);
                tip = block.tip();
                new CertifiedBlock(height, tip.time(), block.firstIndex(), BlockBody.decode(body), "")
                        .batches()
                        .forEach(b -> BrokenPromise.unless(
                                customers.sent(b.batchId()), Promise.C2, b.batchId() + " was never sent"));
                new CertifiedBlock(height, tip.time(), block.firstIndex(), BlockBody.decode(body), "")
                        .batches()
                        .forEach(b -> BrokenPromise.unless(
                                places.put(b.batchId(), b.firstIndex()) == null,
                                Promise.C5,
                                b.batchId() + " has two places"));
            }
            BrokenPromise.unless(
                    StateMerkleTree.root(member.state.state()).equals(StateMerkleTree.root(replay.state())),
                    Promise.C8,
                    member.name + " does not have the state of a replay at height " + tip.height());
            customers.allIn(places, member.name);
        }
    }
}
