package com.jitrace.chain.simulation;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.block.BlockBuilder;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.merkle.ItemMerkleTree;
import com.jitrace.chain.merkle.StateMerkleTree;
import com.jitrace.chain.signing.ParsedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** A Byzantine leader: some of its blocks are valid, others must be skipped. */
final class Liar {
    private static final int BATCHES_MAX = 3;

    private final RandomGenerator chance;
    private final Genesis genesis;
    private final SimulatedState state;
    private final SimulatedClock clock;
    private final Supplier<List<ParsedBatch>> known;

    /** A ledger that accepts every signature. */
    private final Ledger credulous = new Ledger((batch, key) -> true);

    /** @param known the batches that clients sent */
    Liar(
            RandomGenerator chance,
            Genesis genesis,
            SimulatedState state,
            SimulatedClock clock,
            Supplier<List<ParsedBatch>> known) {
        this.chance = chance;
        this.genesis = genesis;
        this.state = state;
        this.clock = clock;
        this.known = known;
    }

    /** A state without any nonces. */
    private record Forgetful(LedgerState below) implements LedgerState {
        @Override
        public Optional<CanonicalJson> value(String key) {
            return below.value(key);
        }

        @Override
        public Optional<Long> nonce(String author, String nonce) {
            return Optional.empty();
        }

        @Override
        public Optional<CanonicalJson> past(String batchId) {
            return below.past(batchId);
        }

        @Override
        public Optional<StateMerkleTree.Node> node(StateMerkleTree.Place place) {
            return below.node(place);
        }

        @Override
        public ItemMerkleTree.Node node(ItemMerkleTree.Place place) {
            return below.node(place);
        }
    }

    /** A body that such a leader might propose above this node's tip; empty if there is no state yet. */
    Optional<byte[]> body() {
        return state.tip().map(this::above);
    }

    private byte[] above(ChainTip tip) {
        long time = Math.max(clock.millis(), tip.time() + 1);
        long epoch = genesis.epoch();
        String set = genesis.validatorSet().hash().hex();
        return switch (chance.nextInt(14)) {
            case 0, 1, 2 -> block(tip, state.state(), time, epoch, "v1", set);
            case 3 -> block(tip, state.state(), time + chance.nextLong(40_000), epoch, "v1", set);
            case 4 -> block(tip, state.state(), tip.time() - chance.nextInt(2), epoch, "v1", set);
            case 5 -> block(tip, state.state(), time, epoch + 1, "v1", set);
            case 6 -> block(tip, state.state(), time, epoch, "a stranger", set);
            case 7 -> block(tip, state.state(), time, epoch, "v1", World.hash("another set"));
            case 8 -> block(tip, new Forgetful(state.state()), time, epoch, "v1", set);
            case 9 -> withHeader(block(tip, state.state(), time, epoch, "v1", set), 1, false);
            case 10 -> withHeader(block(tip, state.state(), time, epoch, "v1", set), 0, true);
            case 11 -> bent(block(tip, state.state(), time, epoch, "v1", set));
            case 12 -> block(tip, state.state(), time + 1, epoch, "v1", set);
            default -> garbage();
        };
    }

    private byte[] block(ChainTip tip, LedgerState view, long time, long epoch, String proposer, String set) {
        BlockBuilder draft = new BlockBuilder(credulous, tip, view, Math.max(0, time));
        List<ParsedBatch> batches = known.get();
        for (int i = chance.nextInt(BATCHES_MAX + 1); i > 0 && !batches.isEmpty(); i--) {
            draft.add(batches.get(chance.nextInt(batches.size())));
        }
        return draft.close(epoch, proposer, set).body();
    }

    /** The same block with another height or another state root. */
    private static byte[] withHeader(byte[] body, int higher, boolean lie) {
        List<byte[]> leaves = new ArrayList<>(BlockBody.decode(body));
        int last = leaves.size() - 1;
        BlockHeader h = BlockHeader.parse(leaves.get(last));
        leaves.set(
                last,
                new BlockHeader(
                                h.batches(),
                                h.entries(),
                                h.epoch(),
                                h.height() + higher,
                                h.prev(),
                                h.proposer(),
                                h.set(),
                                lie ? World.hash("lie") : h.state(),
                                h.time())
                        .leaf());
        return BlockBody.encode(leaves);
    }

    private byte[] bent(byte[] body) {
        body[chance.nextInt(body.length)] ^= (byte) (1 << chance.nextInt(8));
        return body;
    }

    private byte[] garbage() {
        byte[] bytes = new byte[chance.nextInt(200)];
        chance.nextBytes(bytes);
        return bytes;
    }
}
