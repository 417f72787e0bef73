package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.entry.RefusalReason;
import java.util.Optional;

/**
 * Who has custody of an item. A packed item is in the custody of its topmost unit's custodian.
 *
 * @param custodian empty if the item was never released, or if another item consumed it
 * @param recalled whether the item itself or a unit around it is recalled
 */
record CustodyRules(Optional<String> custodian, Optional<String> addressee, boolean recalled) {
    static CustodyRules of(EntryContext at, LedgerItem item) {
        Optional<String> inside = item.unit();
        if (item.consumer().isPresent()) {
            return new CustodyRules(Optional.empty(), Optional.empty(), item.recalled());
        } else if (inside.isEmpty()) {
            return new CustodyRules(item.custodian(), item.addressee(), item.recalled());
        }
        LedgerUnit unit = LedgerUnit.known(at, inside.get());
        LedgerUnit top = unit.topmost(at);
        return new CustodyRules(
                Optional.of(top.custodian()), top.addressee(), item.recalled() || unit.recalledWithin(at));
    }

    boolean by(String party) {
        return custodian.equals(Optional.of(party));
    }

    /** Refuses unless the item is released, in the author's custody (packed or not) and not on its way to another party. */
    static CustodyRules held(EntryContext at, LedgerItem item) {
        released(item);
        CustodyRules holding = of(at, item);
        unless(holding.by(at.author()), RefusalReason.CUSTODY, () -> "the author does not hold the items");
        unless(holding.addressee.isEmpty(), RefusalReason.STATE, () -> "an item is under way");
        return holding;
    }

    /** Refuses unless the item is released and in this party's custody; it may be under way. */
    static CustodyRules heldBy(EntryContext at, LedgerItem item, String party) {
        released(item);
        CustodyRules holding = of(at, item);
        unless(holding.by(party), RefusalReason.CUSTODY, () -> "party " + party + " does not hold the items");
        return holding;
    }

    static void released(LedgerItem item) {
        status(item, LedgerItem.RELEASED);
    }

    static void status(LedgerItem item, String wanted) {
        unless(
                item.status().equals(wanted),
                RefusalReason.STATE,
                () -> "an item is " + item.status() + ", not " + wanted);
    }

    static void loose(LedgerItem item) {
        unless(
                item.unit().isEmpty(),
                RefusalReason.STATE,
                () -> "an item is packed in unit " + item.unit().orElse(""));
    }

    /** Takes the item out of its unit, if it is in one; the topmost unit's custodian gets custody. */
    LedgerItem takenOut(LedgerItem item) {
        return item.unit().isPresent() && custodian.isPresent() ? item.takenOut(custodian.get(), recalled) : item;
    }
}
