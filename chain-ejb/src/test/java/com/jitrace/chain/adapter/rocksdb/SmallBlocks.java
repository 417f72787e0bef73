package com.jitrace.chain.adapter.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.block.BlockBuilder;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.node.StateStore;
import com.jitrace.chain.signing.ParsedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A brand with released items, whose blocks are executed on each of some stores and committed there. */
final class SmallBlocks {
    static final int ITEMS = 100_000;

    private final World world = new World();
    private final List<StateStore> stores;
    private ChainTip tip = ChainTip.before(World.GENESIS);
    private int sold;

    SmallBlocks(StateStore... stores) {
        this.stores = List.of(stores);
        for (StateStore store : stores) {
            StateOverlay start = new StateOverlay(store.state());
            Ledger.begin(start, World.GENESIS);
            start.seal();
            store.begin(tip, start);
        }
        commit(World.approved(World.party("brand")));
        commit(World.approved(World.licence(ITEMS)), World.product(), World.issue(World.REF, ITEMS));
        commit(new ReleaseStatement(World.items(0, ITEMS - 1), Optional.empty(), EventDetails.none()));
    }

    /** The tip of the last block whose commit succeeded. */
    ChainTip tip() {
        return tip;
    }

    void passMillis(long millis) {
        world.time += millis;
    }

    /** Commits a block that sells the next items, each in an entry of its own. */
    ParsedBatch sell(int count) {
        EventDetails inParis = EventDetails.none().withPlace(EventPlace.of("FR-IDF"));
        Statement[] sales = IntStream.range(sold, sold + count)
                .mapToObj(item -> new SellStatement(World.items(item, item), inParis))
                .toArray(Statement[]::new);
        sold += count;
        return commit(sales);
    }

    private ParsedBatch commit(Statement... statements) {
        ParsedBatch batch = ((ParsedBatch.Opened)
                        ParsedBatch.open(world.batch("brand", statements), World.GENESIS.chainId()))
                .batch();
        List<ExecutedBlock> blocks = new ArrayList<>();
        for (StateStore store : stores) {
            BlockBuilder draft = new BlockBuilder(world.ledger, tip, store.state(), world.time);
            assertThat(draft.add(batch)).isInstanceOf(BlockBuilder.Added.class);
            blocks.add(draft.close(0, "v1", World.GENESIS.validatorSet().hash().hex()));
            store.commit(blocks.getLast());
        }
        assertThat(blocks)
                .extracting(ExecutedBlock::header)
                .containsOnly(blocks.getFirst().header());
        tip = blocks.getLast().tip();
        world.time++;
        return batch;
    }
}
