package com.jitrace.chain.adapter.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.block.BlockBuilder;
import com.jitrace.chain.block.Executed;
import com.jitrace.chain.block.Tip;
import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Place;
import com.jitrace.chain.entry.Release;
import com.jitrace.chain.entry.Sell;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.Overlay;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.node.StateStore;
import com.jitrace.chain.signing.OpenedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A brand with released items, whose blocks are executed on each of some stores and committed there. */
final class SmallBlocks {
    static final int ITEMS = 100_000;

    private final World world = new World();
    private final List<StateStore> stores;
    private Tip tip = Tip.before(World.GENESIS);
    private int sold;

    SmallBlocks(StateStore... stores) {
        this.stores = List.of(stores);
        for (StateStore store : stores) {
            Overlay start = new Overlay(store.state());
            Ledger.begin(start, World.GENESIS);
            start.seal();
            store.begin(tip, start);
        }
        commit(World.approved(World.party("brand")));
        commit(World.approved(World.licence(ITEMS)), World.product(), World.issue(World.REF, ITEMS));
        commit(new Release(World.items(0, ITEMS - 1), Optional.empty(), Details.none()));
    }

    /** The tip of the last block whose commit succeeded. */
    Tip tip() {
        return tip;
    }

    void passMillis(long millis) {
        world.time += millis;
    }

    /** Commits a block that sells the next items, each in an entry of its own. */
    OpenedBatch sell(int count) {
        Details inParis = Details.none().withPlace(Place.of("FR-IDF"));
        Statement[] sales = IntStream.range(sold, sold + count)
                .mapToObj(item -> new Sell(World.items(item, item), inParis))
                .toArray(Statement[]::new);
        sold += count;
        return commit(sales);
    }

    private OpenedBatch commit(Statement... statements) {
        OpenedBatch batch = ((OpenedBatch.Opened)
                        OpenedBatch.open(world.batch("brand", statements), World.GENESIS.chainId()))
                .batch();
        List<Executed> blocks = new ArrayList<>();
        for (StateStore store : stores) {
            BlockBuilder draft = new BlockBuilder(world.ledger, tip, store.state(), world.time);
            assertThat(draft.add(batch)).isInstanceOf(BlockBuilder.Added.class);
            blocks.add(draft.close(0, "v1", World.GENESIS.validatorSet().hash().hex()));
            store.commit(blocks.getLast());
        }
        assertThat(blocks)
                .extracting(Executed::header)
                .containsOnly(blocks.getFirst().header());
        tip = blocks.getLast().tip();
        world.time++;
        return batch;
    }
}
