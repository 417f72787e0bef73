package com.jitrace.app.sync.journey;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.rules.TestSeed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares the cache with the tables while items on both sides of a page's end move, alone and in groups. */
class JourneyCacheTest {
    private static final int FIRST = ItemJourneyStorageChunk.ITEMS - 30;
    private static final int ITEMS = 60;

    private final TestApplication application = TestApplication.running();
    private final ReadModelQueries readModelQueries = application.the(ReadModelQueries.class);
    private final TestChannel channel = TestChannel.of("Cached");
    private final BatchRef ref = new BatchRef(channel.brand().codes(channel.product(), FIRST + ITEMS));
    private final Random random = new Random(TestSeed.or(1));

    @Test
    void eachItemHasItsStoredStateAndJourneyAfterEachBlock() {
        compare();
        TestChannel.certified(channel.asBrand(() -> application
                .the(MovementService.class)
                .record(new ReleaseGoodsCommand(items(2, 57), "L-1", Optional.empty()))));
        compare();
        channel.ship(items(4, 55));
        compare();
        channel.receive(items(4, 20));
        channel.receive(items(21, 36));
        compare();
        channel.receive(items(38, 55));
        channel.sell(items(40, 40));
        compare();
        channel.sell(items(7, 7));
        compare();
    }

    private GoodsSelection items(int first, int last) {
        return new GoodsSelection.Range(ref, FIRST + first, FIRST + last);
    }

    private void compare() {
        List<Integer> indices =
                new ArrayList<>(IntStream.range(FIRST, FIRST + ITEMS).boxed().toList());
        Collections.shuffle(indices, random);
        OrganisationId brand = channel.brand().id();
        application.the(Databases.class).readOnly(brand, () -> {
            for (int index : indices) {
                JourneyCache.ItemAtCursor cached =
                        application.the(JourneyCache.class).of(brand, new ItemReference(ref.value(), index), 0);
                assertThat(cached.current().state())
                        .as("item %d", index)
                        .isEqualTo(readModelQueries.stateAtCursor(ref, index).state());
                assertThat(cached.steps())
                        .as("item %d", index)
                        .map(ItemJourneyStep::id)
                        .isEqualTo(readModelQueries.journey(ref, index).stream()
                                .map(ItemJourneyStep::id)
                                .toList());
            }
            return true;
        });
    }
}
