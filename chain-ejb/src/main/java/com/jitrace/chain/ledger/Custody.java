package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolation.unless;

import com.jitrace.chain.entry.Reason;
import java.util.Optional;

/**
 * Who has custody of an item. A packed item is in the custody of its topmost unit's custodian.
 *
 * @param custodian empty if the item was never released, or if another item consumed it
 * @param recalled whether the item itself or a unit around it is recalled
 */
record Custody(Optional<String> custodian, Optional<String> addressee, boolean recalled) {
    static Custody of(Context at, Item item) {
        Optional<String> inside = item.unit();
        if (item.consumer().isPresent()) {
            return new Custody(Optional.empty(), Optional.empty(), item.recalled());
        } else if (inside.isEmpty()) {
            return new Custody(item.custodian(), item.addressee(), item.recalled());
        }
        Unit unit = Unit.known(at, inside.get());
        Unit top = unit.topmost(at);
        return new Custody(Optional.of(top.custodian()), top.addressee(), item.recalled() || unit.recalledWithin(at));
    }

    boolean by(String party) {
        return custodian.equals(Optional.of(party));
    }

    /** Refuses unless the item is released, in the author's custody (packed or not) and not on its way to another party. */
    static Custody held(Context at, Item item) {
        released(item);
        Custody holding = of(at, item);
        unless(holding.by(at.author()), Reason.CUSTODY, () -> "the author does not hold the items");
        unless(holding.addressee.isEmpty(), Reason.STATE, () -> "an item is under way");
        return holding;
    }

    /** Refuses unless the item is released and in this party's custody; it may be under way. */
    static Custody heldBy(Context at, Item item, String party) {
        released(item);
        Custody holding = of(at, item);
        unless(holding.by(party), Reason.CUSTODY, () -> "party " + party + " does not hold the items");
        return holding;
    }

    static void released(Item item) {
        status(item, Item.RELEASED);
    }

    static void status(Item item, String wanted) {
        unless(item.status().equals(wanted), Reason.STATE, () -> "an item is " + item.status() + ", not " + wanted);
    }

    static void loose(Item item) {
        unless(
                item.unit().isEmpty(),
                Reason.STATE,
                () -> "an item is packed in unit " + item.unit().orElse(""));
    }

    /** Takes the item out of its unit, if it is in one; the topmost unit's custodian gets custody. */
    Item takenOut(Item item) {
        return item.unit().isPresent() && custodian.isPresent() ? item.takenOut(custodian.get(), recalled) : item;
    }
}
