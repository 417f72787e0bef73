package com.jitrace.chain.adapter.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.block.BlockBuilder;
import com.jitrace.chain.block.Executed;
import com.jitrace.chain.block.Tip;
import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Limits;
import com.jitrace.chain.entry.Place;
import com.jitrace.chain.entry.Release;
import com.jitrace.chain.entry.Sell;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.Overlay;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.node.StateStore;
import com.jitrace.chain.signing.OpenedBatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayStateTest {
    private static final int ITEMS = 400;

    private final World world = new World();
    private Tip tip = Tip.before(World.GENESIS);

    @Test
    void itStoresWhatANodeStoresAlsoWhenNoncesAndPriorValuesExpireBetweenWrites(@TempDir Path folder) throws Exception {
        try (ReplayState replay = ReplayState.open(folder.resolve("replay"))) {
            try (RocksState node = RocksState.open(folder.resolve("node"))) {
                Overlay start = new Overlay(node.state());
                Ledger.begin(start, World.GENESIS);
                start.seal();
                node.begin(tip, start);
                replay.begin(tip, start);
                commit(replay, node, World.approved(World.party("brand")));
                commit(
                        replay,
                        node,
                        World.approved(World.licence(ITEMS)),
                        World.product(),
                        World.issue(World.REF, ITEMS));
                commit(replay, node, new Release(World.items(0, ITEMS - 1), Optional.empty(), Details.none()));
                for (int item = 0; item < ITEMS; item++) {
                    world.time += item % 20 == 0 ? Limits.CORRECTION_AGE_MILLIS_MAX / 2 : 0;
                    commit(
                            replay,
                            node,
                            new Sell(World.items(item, item), Details.none().withPlace(Place.of("FR-IDF"))));
                }
            }
            try (StateAudit audit = StateAudit.open(folder.resolve("node")).orElseThrow()) {
                assertThat(audit.differences(replay.written(), 5, keys -> {})).isEmpty();
            }
        }
    }

    private void commit(ReplayState replay, RocksState node, Statement... statements) {
        OpenedBatch batch = ((OpenedBatch.Opened)
                        OpenedBatch.open(world.batch("brand", statements), World.GENESIS.chainId()))
                .batch();
        List<Executed> blocks = new ArrayList<>();
        for (StateStore store : List.of(replay, node)) {
            BlockBuilder draft = new BlockBuilder(world.ledger, tip, store.state(), world.time);
            assertThat(draft.add(batch)).isInstanceOf(BlockBuilder.Added.class);
            blocks.add(draft.close(0, "v1", World.GENESIS.validatorSet().hash().hex()));
            store.commit(blocks.getLast());
            assertThat(store.state().nonce(World.BRAND, batch.header().nonce())).isPresent();
        }
        assertThat(replay.state().past(batch.batchId())).isEqualTo(node.state().past(batch.batchId()));
        tip = blocks.getLast().tip();
        world.time++;
    }
}
