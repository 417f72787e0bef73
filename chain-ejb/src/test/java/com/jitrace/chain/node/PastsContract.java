package com.jitrace.chain.node;

import static com.jitrace.chain.ledger.World.SHOP;
import static com.jitrace.chain.ledger.World.approved;
import static com.jitrace.chain.ledger.World.issue;
import static com.jitrace.chain.ledger.World.items;
import static com.jitrace.chain.ledger.World.licence;
import static com.jitrace.chain.ledger.World.party;
import static com.jitrace.chain.ledger.World.product;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.block.BlockBuilder;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.SignedBatch;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The prior values that a state store keeps for corrections. */
public abstract class PastsContract {
    private final World world = new World();

    protected abstract StateStore store();

    private void block(StateStore store, SignedBatch... batches) {
        BlockBuilder draft = new BlockBuilder(world.ledger, store.tip().orElseThrow(), store.state(), world.time);
        for (SignedBatch batch : batches) {
            ParsedBatch opened = ((ParsedBatch.Opened) ParsedBatch.open(batch, world.genesis.chainId())).batch();
            assertThat(draft.add(opened)).isInstanceOf(BlockBuilder.Added.class);
        }
        ExecutedBlock block =
                draft.close(0, "v1", world.genesis.validatorSet().hash().hex());
        store.commit(block);
        world.time++;
    }

    @Test
    void whatABatchFoundIsKeptFor72HoursOfBlockTime() {
        StateStore store = store();
        StateOverlay start = new StateOverlay(store.state());
        Ledger.begin(start, world.genesis);
        start.seal();
        store.begin(ChainTip.before(world.genesis), start);
        SignedBatch begun = world.batch(
                "brand", approved(party("brand")), approved(licence(1000)), product(), issue(World.REF, 100));
        SignedBatch released =
                world.batch("brand", new ReleaseStatement(items(0, 99), Optional.empty(), EventDetails.none()));
        block(store, begun, world.batch("shop", approved(party("shop"))), released);
        SignedBatch shipped = world.batch("brand", new ShipStatement(items(0, 0), SHOP, EventDetails.none()));
        block(store, shipped);
        long shippedAt = world.time - 1;
        assertThat(store.state().past(begun.batchId())).isEmpty();
        assertThat(store.state().past(shipped.batchId()).orElseThrow().whole("time"))
                .isEqualTo(shippedAt);
        world.time = shippedAt + ChainLimits.CORRECTION_AGE_MILLIS_MAX;
        block(store);
        assertThat(store.state().past(released.batchId())).isEmpty();
        assertThat(store.state().past(shipped.batchId())).isPresent();
        block(store);
        assertThat(store.state().past(shipped.batchId())).isEmpty();
    }
}
