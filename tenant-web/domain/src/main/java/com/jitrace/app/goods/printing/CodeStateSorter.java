package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.MovementStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Sorts codes by what has become of them, in the caller's transaction on their brand's database. */
@ApplicationScoped
class CodeStateSorter {
    private static final int PENDING_ROWS_MAX = 5_000;

    private final ReadModelQueries readModelQueries;
    private final Outbox outbox;

    @Inject
    CodeStateSorter(ReadModelQueries readModelQueries, Outbox outbox) {
        this.readModelQueries = readModelQueries;
        this.outbox = outbox;
    }

    /** Those of a range with this status on the chain. */
    ItemSet having(BatchRef ref, IndexSpan span, String status) {
        return ItemSet.of(
                ItemStateRun.within(readModelQueries.runs(ref, span.first(), span.last()), span.first(), span.last())
                        .stream()
                        .filter(run -> run.state().status().equals(status))
                        .map(run -> ItemNumberRange.of(ref, run.span()))
                        .toList());
    }

    /** The released items of an order that have no lot. */
    ItemSet withoutLot(PrintOrder order) {
        IndexSpan span = order.span();
        return ItemSet.of(readModelQueries.runs(order.ref(), span.first(), span.last()).stream()
                        .filter(run -> run.state().lot().isEmpty()
                                && Set.of(ItemState.RELEASED, ItemState.SOLD, ItemState.CONSUMED)
                                        .contains(run.state().status()))
                        .map(run -> ItemNumberRange.of(order.ref(), run.span()))
                        .toList())
                .and(order.items());
    }

    /** The order's codes that were only issued and have no pending record; empty while too many records are pending to tell. */
    Optional<ItemSet> untouched(PrintOrder order) {
        return pending()
                .map(pending -> having(order.ref(), order.span(), ItemState.ISSUED)
                        .and(order.items())
                        .without(pending));
    }

    /** The items that pending records name; empty while too many are pending to tell. */
    Optional<ItemSet> pending() {
        return outbox.allOnTheirWay(List.of(), PENDING_ROWS_MAX)
                .map(rows -> ItemSet.ofItems(rows.stream()
                        .flatMap(row -> row.statements().stream())
                        .flatMap(statement -> statement instanceof MovementStatement movement
                                        && movement.goods() instanceof EventGoods.Loose loose
                                ? loose.items().stream()
                                : Stream.empty())
                        .toList()));
    }
}
