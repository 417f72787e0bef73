package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AssignLotStatement;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.CommissionStatement;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.DestroyStatement;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.ReturnStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import java.util.List;
import java.util.Optional;

/** Writes movements of items that are named one by one, or of a unit with its contents. */
final class MovementProjector {
    private final StatementProjector journal;
    private final CorrectionProjector corrections;

    MovementProjector(StatementProjector journal, CorrectionProjector corrections) {
        this.journal = journal;
        this.corrections = corrections;
    }

    void write(MovementStatement movement) {
        PartyId to = movement instanceof ShipStatement ship ? new PartyId(ship.to()) : PartyId.NONE;
        journal.seen().addressedTo(to);
        PartyId from =
                movement instanceof ShipStatement ship ? new PartyId(ship.from().orElse("")) : PartyId.NONE;
        StatementProjector.Step step =
                new StatementProjector.Step(movement.type(), from, to, "", "", movement.details());
        if (movement.goods() instanceof EventGoods.OfUnit goods) {
            // a party that had the items before they were packed may hear of the entry without knowing the unit
            journal.units().find(goods.unit()).ifPresent(unit -> {
                if (movement instanceof CorrectStatement correct) {
                    corrections.unit(correct, step, unit);
                } else {
                    move(movement, step, unit);
                }
            });
            return;
        }
        for (BatchItems items : ((EventGoods.Loose) movement.goods()).items()) {
            List<IndexSpan> spans = ItemStateRun.spansOf(items);
            if (movement instanceof CorrectStatement correct) {
                spans.forEach(span -> corrections.items(correct, step, new BatchRef(items.batch()), span));
            } else {
                journal.items(step, "", new BatchRef(items.batch()), spans, state -> after(movement, step, state));
            }
            if (movement instanceof ObserveStatement observation) {
                journal.book().observed(observation, items);
            }
        }
    }

    private void move(MovementStatement movement, StatementProjector.Step step, PackedUnit unit) {
        journal.unit(step, unit);
        PartyId author = journal.line().author();
        if (movement instanceof ShipStatement ship) {
            unit.heldAs(new ItemState.Custody(
                    unit.custody().custodian(),
                    new PartyId(ship.to()),
                    unit.custody().place()));
        } else if (movement instanceof ReceiveStatement) {
            unit.heldAs(new ItemState.Custody(author, PartyId.NONE, step.region()));
        }
        for (ItemRun row : journal.contents(unit.id())) {
            journal.items(
                    step,
                    unit.id(),
                    row.ref(),
                    List.of(row.run().span()),
                    state -> after(movement, step, state).withUnit(state.unit()));
        }
    }

    /** The state after a movement. The validators have checked it already. A movement that names a packed item takes it out of its unit. */
    private ItemState after(MovementStatement movement, StatementProjector.Step step, ItemState state) {
        return soldForUs(state).orElseGet(() -> asOnChain(movement, step, state));
    }

    /** Of a sale that the brand records for it, a partner gets only the order and the receipt. Its read model has the sale in their place. */
    private Optional<ItemState> soldForUs(ItemState state) {
        PartyId holder = state.custody().holder();
        if (journal.isOwn(journal.line().author()) || !journal.isOwn(holder)) {
            return Optional.empty();
        } else if (StepOnBehalf.isReceiptBeforeSale(journal.line())) {
            return Optional.of(state);
        }
        return StepOnBehalf.begunBy(journal.line())
                .flatMap(StepOnBehalf::sale)
                .map(sale -> state.withCustodian(holder)
                        .withAddressee(PartyId.NONE)
                        .soldIn(sale.details().place().map(EventPlace::region).orElse("")));
    }

    private ItemState asOnChain(MovementStatement movement, StatementProjector.Step step, ItemState state) {
        PartyId author = journal.line().author();
        return switch (movement) {
            case ReleaseStatement release ->
                released(state, author, step).withLot(release.lot().orElse(""));
            case CommissionStatement commission ->
                released(state, author, step).withLot(commission.lot().orElse(""));
            case ShipStatement ship ->
                state.withStatus(ItemState.RELEASED)
                        .withCustodian(
                                takesBackFromUs(ship, state)
                                        ? state.addressee()
                                        : ship.from().map(PartyId::new).orElse(author))
                        .withAddressee(new PartyId(ship.to()))
                        .withUnit("");
            case ReceiveStatement receive -> released(state, author, step).withAddressee(PartyId.NONE);
            case SellStatement sell ->
                state.withCustodian(journal.book().seller()).soldIn(step.region());
            case ReturnStatement back ->
                released(state, author, step).withRegion("").withAddressee(PartyId.NONE);
            case CancelStatement cancel ->
                state.withStatus(ItemState.CANCELLED)
                        .withAddressee(PartyId.NONE)
                        .withUnit("");
            case DestroyStatement destroy ->
                state.withStatus(ItemState.DESTROYED)
                        .withAddressee(PartyId.NONE)
                        .withUnit("");
            case ObserveStatement observe -> state;
            case AssignLotStatement assignment -> state.withLot(assignment.lot());
            case CorrectStatement correct -> throw new IllegalStateException("a correction restores an earlier state");
        };
    }

    /** The addressee from which a brand takes goods back stays their holder in its own read model, so that it sees the brand's receipt. */
    private boolean takesBackFromUs(ShipStatement ship, ItemState state) {
        return ship.from().filter(ship.to()::equals).isPresent()
                && ship.to().equals(journal.line().author().value())
                && journal.isOwn(state.addressee())
                && !journal.isOwn(new PartyId(ship.to()));
    }

    private static ItemState released(ItemState state, PartyId author, StatementProjector.Step step) {
        return state.withStatus(ItemState.RELEASED).withCustodian(author).withPlace(step.region());
    }
}
