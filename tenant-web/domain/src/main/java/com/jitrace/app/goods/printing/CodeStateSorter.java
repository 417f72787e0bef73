package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.MovementStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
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
    ItemSet having(String ref, ItemStateRun.Span span, String status) {
        return ItemSet.of(
                ItemStateRun.within(readModelQueries.runs(ref, span.first(), span.last()), span.first(), span.last())
                        .stream()
                        .filter(run -> run.state().status().equals(status))
                        .map(run -> new ItemSet.Stretch(ref, run.span()))
                        .toList());
    }

    /** The order's codes that were only issued and have no pending record; empty while too many records are pending to tell. */
    Optional<ItemSet> untouched(PrintOrder order) {
        return outbox.allOnTheirWay(List.of(), PENDING_ROWS_MAX)
                .map(rows -> ItemSet.ofItems(rows.stream()
                        .flatMap(row -> row.statements().stream())
                        .flatMap(statement -> statement instanceof MovementStatement movement
                                        && movement.goods() instanceof EventGoods.Loose loose
                                ? loose.items().stream()
                                : Stream.empty())
                        .toList()))
                .map(pending -> having(order.ref(), order.span(), ItemState.ISSUED)
                        .and(order.items())
                        .without(pending));
    }
}
