package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.entry.AssignLotStatement;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.CommissionStatement;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.DestroyStatement;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.ReturnStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The state machine of items and units. Checks fields, then authorisation, then state. */
final class ItemMovementRules {
    private ItemMovementRules() {}

    static void move(EntryContext at, MovementStatement movement) {
        if (movement.goods() instanceof EventGoods.OfUnit goods) {
            LedgerUnit unit = LedgerUnit.known(at, goods.unit());
            allowed(at, movement, Set.copyOf(unit.products()));
            moved(at, movement, unit).keep(at);
            return;
        }
        List<BatchItems> items = ((EventGoods.Loose) movement.goods()).items();
        LedgerItemStore.known(at, items);
        Set<String> products = LedgerItemStore.products(at, items);
        allowed(at, movement, products);
        if (movement instanceof SellStatement) {
            for (BatchItems some : items) {
                notRecalled(at, "batch." + some.batch());
            }
            products.forEach(p -> notRecalled(at, "product." + p));
        }
        LedgerItemStore.change(at, items, item -> moved(at, movement, item));
    }

    /** Checks the steps "fields" and "authorisation". */
    private static void allowed(EntryContext at, MovementStatement movement, Set<String> products) {
        at.inWindow(movement.details().at());
        if (movement instanceof ShipStatement ship) {
            at.known("party." + ship.to());
        } else if (movement instanceof ReleaseStatement release) {
            lotOf(at, release.lot(), products);
        } else if (movement instanceof CommissionStatement commission) {
            lotOf(at, commission.lot(), products);
        } else if (movement instanceof AssignLotStatement assignment) {
            lotOf(at, Optional.of(assignment.lot()), products);
        } else if (movement instanceof CorrectStatement correct) {
            CorrectionRules.named(at, correct);
        }
        if (movement instanceof AssignLotStatement
                || (movement instanceof ShipStatement ship && ship.from().isPresent())) {
            unless(
                    movement.details().auth().isEmpty(),
                    RefusalReason.NOT_AUTHORISED,
                    () -> "only the brand may do this");
        }
        AuthorisationRules.allow(at, movement, products);
        if (movement instanceof CorrectStatement correct) {
            CorrectionRules.onlyAuthor(at, correct);
        }
    }

    private static void lotOf(EntryContext at, Optional<String> named, Set<String> products) {
        named.ifPresent(lot -> {
            CanonicalJson known = at.known("lot." + lot);
            unless(
                    products.equals(Set.of(known.text("product"))),
                    RefusalReason.FIELD,
                    () -> "lot " + lot + " is of another product");
        });
    }

    private static LedgerItem moved(EntryContext at, MovementStatement movement, LedgerItem item) {
        if (movement instanceof ObserveStatement) {
            return item;
        } else if (movement instanceof CorrectStatement correct) {
            return CorrectionRules.corrected(at, correct, item);
        } else if (movement instanceof AssignLotStatement assignment) {
            return inLot(at, assignment.lot(), item);
        }
        at.footprint().found(item.fields());
        if (movement instanceof ReleaseStatement release) {
            return released(at, release.lot(), item);
        } else if (movement instanceof CommissionStatement commission) {
            return released(at, commission.lot(), item);
        } else if (movement instanceof ShipStatement ship) {
            CustodyRules custody = ship.from()
                    .map(from -> CustodyRules.heldBy(at, item, from))
                    .orElseGet(() -> CustodyRules.held(at, item));
            return custody.takenOut(item).shippedTo(ship.to());
        } else if (movement instanceof ReceiveStatement) {
            return received(at, item);
        } else if (movement instanceof SellStatement sell) {
            return sold(at, sell, item);
        } else if (movement instanceof ReturnStatement) {
            CustodyRules.status(item, LedgerItem.SOLD);
            return item.returnedTo(at.author());
        } else if (movement instanceof CancelStatement) {
            return ended(at, movement, item, LedgerItem.CANCELLED);
        } else if (movement instanceof DestroyStatement) {
            return ended(at, movement, item, LedgerItem.DESTROYED);
        }
        throw new IllegalStateException("no rule for items that " + movement.type());
    }

    private static LedgerItem released(EntryContext at, Optional<String> lot, LedgerItem item) {
        CustodyRules.status(item, LedgerItem.ISSUED);
        return item.released(at.author(), lot);
    }

    /** An item cannot leave a recalled lot, because that would lift its recall unseen. */
    private static LedgerItem inLot(EntryContext at, String lot, LedgerItem item) {
        unless(!item.status().equals(LedgerItem.ISSUED), RefusalReason.STATE, () -> "an item is issued, not released");
        item.lot().ifPresent(before -> notRecalled(at, "lot." + before));
        return item.inLot(lot);
    }

    /** A packed item cannot be received alone; its unit is received. */
    private static LedgerItem received(EntryContext at, LedgerItem item) {
        CustodyRules.released(item);
        CustodyRules.loose(item);
        unless(
                item.addressee().equals(Optional.of(at.author())),
                RefusalReason.CUSTODY,
                () -> "not on their way to the author");
        return item.receivedBy(at.author());
    }

    private static LedgerItem sold(EntryContext at, SellStatement sell, LedgerItem item) {
        CustodyRules holding = CustodyRules.held(at, item);
        unless(!holding.recalled(), RefusalReason.RECALLED, () -> "an item or its unit is recalled");
        item.lot().ifPresent(lot -> notRecalled(at, "lot." + lot));
        return holding.takenOut(item)
                .sold(sell.details().place().map(EventPlace::region).orElseThrow());
    }

    /** Ends an item in any state except owned, cancelled and destroyed. The brand may end every item, other parties only items in their custody. */
    private static LedgerItem ended(EntryContext at, MovementStatement movement, LedgerItem item, String status) {
        CustodyRules holding = CustodyRules.of(at, item);
        unless(
                movement.details().auth().isEmpty() || holding.by(at.author()),
                RefusalReason.CUSTODY,
                () -> "the author does not hold the items");
        unless(
                !item.status().equals(LedgerItem.OWNED)
                        && !item.status().equals(LedgerItem.CANCELLED)
                        && !item.status().equals(LedgerItem.DESTROYED),
                RefusalReason.STATE,
                () -> "an item is " + item.status());
        return holding.takenOut(item).ended(status);
    }

    private static LedgerUnit moved(EntryContext at, MovementStatement movement, LedgerUnit unit) {
        if (movement instanceof ObserveStatement) {
            return unit;
        } else if (movement instanceof CorrectStatement correct) {
            return CorrectionRules.corrected(at, correct, unit);
        }
        at.footprint().found(unit.fields());
        if (movement instanceof ShipStatement ship) {
            ship.from().ifPresentOrElse(unit::heldBy, () -> unit.held(at));
            return unit.shippedTo(ship.to());
        } else if (movement instanceof ReceiveStatement) {
            unit.outermost();
            unless(
                    unit.addressee().equals(Optional.of(at.author())),
                    RefusalReason.CUSTODY,
                    () -> "unit " + unit.id() + " is not on its way to the author");
            return unit.receivedBy(at.author(), movement.details().place().map(EventPlace::region));
        }
        throw new IllegalStateException("no rule for units that " + movement.type());
    }

    private static void notRecalled(EntryContext at, String key) {
        unless(!at.flagged(key), RefusalReason.RECALLED, () -> key);
    }
}
