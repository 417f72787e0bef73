package com.jitrace.chain.block;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.merkle.ItemMerkleTree;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.SignedBatch;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BlockBuilderTest {
    private final World world = new World().started();
    private final List<ItemMerkleTree.Place> read = new ArrayList<>();

    @Test
    void eachNodeOfAnItemTreeIsReadOnceForABlock() {
        world.allowed("brand", sale(4), sale(30));
        world.state.seal();
        BlockBuilder draft = new BlockBuilder(world.ledger, ChainTip.before(world.genesis), watchedState(), world.time);

        for (int item : List.of(5, 31, 50)) {
            SignedBatch batch = world.batch("brand", sale(item));
            assertThat(draft.add(((ParsedBatch.Opened) ParsedBatch.open(batch, world.genesis.chainId())).batch()))
                    .isInstanceOf(BlockBuilder.Added.class);
        }
        draft.close(0, "v1", world.genesis.validatorSet().hash().hex());

        assertThat(read).contains(new ItemMerkleTree.Place(World.REF, 0, 5)).doesNotHaveDuplicates();
    }

    private static SellStatement sale(int item) {
        return new SellStatement(World.items(item, item), EventDetails.none().withPlace(EventPlace.of("FR-IDF")));
    }

    private LedgerState watchedState() {
        InvocationHandler watching = (proxy, method, arguments) -> {
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            if (arguments[0] instanceof ItemMerkleTree.Place place) {
                read.add(place);
            }
            return method.invoke(world.state, arguments);
        };
        return (LedgerState) Proxy.newProxyInstance(
                LedgerState.class.getClassLoader(), new Class<?>[] {LedgerState.class}, watching);
    }
}
