package com.jitrace.chain.block;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Place;
import com.jitrace.chain.entry.Sell;
import com.jitrace.chain.ledger.State;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.merkle.ItemTree;
import com.jitrace.chain.signing.OpenedBatch;
import com.jitrace.chain.signing.SignedBatch;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BlockBuilderTest {
    private final World world = new World().started();
    private final List<ItemTree.Place> read = new ArrayList<>();

    @Test
    void eachNodeOfAnItemTreeIsReadOnceForABlock() {
        world.allowed("brand", sale(4), sale(30));
        world.state.seal();
        BlockBuilder draft = new BlockBuilder(world.ledger, Tip.before(world.genesis), watchedState(), world.time);

        for (int item : List.of(5, 31, 50)) {
            SignedBatch batch = world.batch("brand", sale(item));
            assertThat(draft.add(((OpenedBatch.Opened) OpenedBatch.open(batch, world.genesis.chainId())).batch()))
                    .isInstanceOf(BlockBuilder.Added.class);
        }
        draft.close(0, "v1", world.genesis.validatorSet().hash().hex());

        assertThat(read).contains(new ItemTree.Place(World.REF, 0, 5)).doesNotHaveDuplicates();
    }

    private static Sell sale(int item) {
        return new Sell(World.items(item, item), Details.none().withPlace(Place.of("FR-IDF")));
    }

    private State watchedState() {
        InvocationHandler watching = (proxy, method, arguments) -> {
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            if (arguments[0] instanceof ItemTree.Place place) {
                read.add(place);
            }
            return method.invoke(world.state, arguments);
        };
        return (State) Proxy.newProxyInstance(State.class.getClassLoader(), new Class<?>[] {State.class}, watching);
    }
}
