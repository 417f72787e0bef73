package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.hold.PartHoldRepository;
import com.jitrace.app.sync.readmodel.InstalledPartRange;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Set;
import java.util.stream.Stream;

/** Reads which items are held, and where they are, in the manufacturer's open database. */
@Dependent
class HeldPartQueries {
    private static final Set<String> NOT_IN_STORE =
            Set.of("", ItemState.ISSUED, ItemState.CANCELLED, ItemState.DESTROYED);

    private final ReadModelQueries readModelQueries;
    private final PartHoldRepository partHoldRepository;
    private final PartQueries partQueries;

    @Inject
    HeldPartQueries(ReadModelQueries readModelQueries, PartHoldRepository partHoldRepository, PartQueries partQueries) {
        this.readModelQueries = readModelQueries;
        this.partHoldRepository = partHoldRepository;
        this.partQueries = partQueries;
    }

    ItemSet held() {
        return ItemSet.of(
                partHoldRepository.allInForce().stream().flatMap(this::items).toList());
    }

    private Stream<ItemSet.Stretch> items(PartHold.Target hold) {
        if (hold.scope().equals(PartHold.LOT)) {
            return partQueries.itemsOf(hold.target()).stream()
                    .map(row -> new ItemSet.Stretch(row.ref(), row.run().span()));
        }
        return ItemStateRun.within(
                        readModelQueries.runs(hold.target(), hold.first(), hold.last()), hold.first(), hold.last())
                .stream()
                .filter(run -> !NOT_IN_STORE.contains(run.state().status()))
                .map(run -> new ItemSet.Stretch(hold.target(), run.span()));
    }

    ItemState state(ItemReference item) {
        return readModelQueries.state(item.batch(), item.index());
    }

    /** The item that this one is built into, like 7F3KQ/12; or "". */
    String around(ItemReference item) {
        return partQueries
                .usesOf(item.batch(), new ItemStateRun.Span(item.index(), item.index()), Trace.NODES_MAX)
                .stream()
                .filter(InstalledPartRange::inside)
                .map(use -> use.parentRef() + "/" + use.parentIndex())
                .findFirst()
                .orElse("");
    }
}
