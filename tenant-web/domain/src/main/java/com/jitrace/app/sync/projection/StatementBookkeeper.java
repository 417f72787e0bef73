package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.OpenedItem;
import com.jitrace.app.sync.routing.EntryPosition;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.entry.OwnerClaimStatement;
import com.jitrace.chain.entry.SellStatement;
import java.util.List;
import java.util.Optional;

/** Enters what one statement does to items into the sums of goods and the book of stock and sales. */
record StatementBookkeeper(BlockChanges rows, ChainVisibility slice, EntryPosition line) {
    void changed(BatchRef ref, ItemStateRun before, ItemState after) {
        if (before.state().equals(after)) {
            return;
        }
        rows.sums().changed(ref, before, after, rows.book().countOpened(ref, before.span()));
        BookPosition from = BookPosition.of(before.state());
        BookPosition to = line.statement() instanceof OwnerClaimStatement
                ? new BookPosition(from.party(), true, after.region())
                : BookPosition.of(after);
        GoodsFlowProjector.Booking booking = booking();
        rows.book().changed(ref, before.span(), from, to, booking);
        if (line.statement() instanceof CorrectStatement) {
            rows.notes().noteFormerHolder(line.leaf() + 1, from.party());
        } else if (StepOnBehalf.isRestoration(line) && from.party().equals(line.author())) {
            rows.notes()
                    .formerHolder(line.leaf())
                    .filter(party -> !party.equals(line.author()) && !party.equals(to.party()))
                    .ifPresent(party ->
                            rows.book().bypass(ref, before.span(), to.party(), line.author(), party.value(), booking));
        }
        StepOnBehalf.begunBy(line).ifPresent(step -> {
            step.nextPartner()
                    .ifPresent(
                            next -> rows.book().bypass(ref, before.span(), from.party(), line.author(), next, booking));
            step.sale().ifPresent(sale -> rows.notes().noteFormerHolder(step.leafOfSale(), from.party()));
        });
    }

    /** Notes when the record happened that this correction takes back, also for the order that may complete it. */
    void corrects(List<ItemJourneyStep> corrected) {
        corrected.stream().findFirst().ifPresent(step -> {
            long at = rows.saleTimes().of(step);
            rows.notes().noteCorrectedTime(line.leaf(), at);
            rows.notes().noteCorrectedTime(line.leaf() + 1, at);
        });
    }

    private GoodsFlowProjector.Booking booking() {
        long at = happenedAt();
        return line.statement() instanceof CorrectStatement || StepOnBehalf.isRestoration(line)
                ? new GoodsFlowProjector.Booking(
                        rows.notes().correctedTime(line.leaf()).orElse(at), true)
                : new GoodsFlowProjector.Booking(at, false);
    }

    /** The order that begins a reported sale counts with that sale. */
    private long happenedAt() {
        Optional<SellStatement> sale = line.statement() instanceof SellStatement own
                ? Optional.of(own)
                : StepOnBehalf.begunBy(line).flatMap(StepOnBehalf::sale);
        if (sale.isPresent()) {
            return rows.saleTimes().of(sale.get(), line.time());
        }
        return line.statement() instanceof MovementStatement movement
                ? movement.details().at().orElse(line.time())
                : line.time();
    }

    /** The author of this sale, or the partner for which it was recorded. */
    PartyId seller() {
        return StepOnBehalf.isReportedSale(line)
                ? rows.notes().formerHolder(line.leaf()).orElse(line.author())
                : line.author();
    }

    boolean isOwnBatch(BatchRef ref) {
        return rows.isOwn(ref);
    }

    /** Only the word of the goods' own brand counts, because partners can write any observation. */
    void observed(ObserveStatement observation, BatchItems items) {
        boolean opens = observation.kind().equals(OpenedItem.OBSERVATION);
        if ((!opens && !observation.kind().equals(OpenedItem.WITHDRAWAL))
                || !isByBrandOf(new BatchRef(items.batch()))) {
            return;
        }
        BatchRef ref = new BatchRef(items.batch());
        String place = observation.details().place().map(EventPlace::region).orElse("");
        int index = items.ranges().ranges().getFirst().first();
        ItemState state =
                rows.runs().within(ref, new IndexSpan(index, index)).getFirst().state();
        BookPosition position = BookPosition.of(state);
        if (opens
                ? rows.book().open(ref, index, position, place, line.time())
                : rows.book().withdrawOpening(ref, index, position, line.time())) {
            rows.sums().opened(ref, state, opens ? 1 : -1);
        }
    }

    private boolean isByBrandOf(BatchRef ref) {
        return slice.own().contains(line.author())
                ? rows.isOwn(ref)
                : slice.brands().contains(line.author());
    }
}
