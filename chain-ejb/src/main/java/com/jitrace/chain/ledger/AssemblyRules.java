package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.entry.AssembleStatement;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.CountedPartsStatement;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.RefusalReason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Assembly and counted stock. Stock only moves between parties and the items that consumed it; it is created only by "in" and removed only by
 * "out".
 */
final class AssemblyRules {
    private AssemblyRules() {}

    static void build(EntryContext at, AssemblyStatement building) {
        List<BatchItems> parts = building.parts().items();
        List<BatchItems> parent = single(building.item());
        LedgerItemStore.known(at, parent);
        LedgerItemStore.known(at, parts);
        Set<String> products = new TreeSet<>(LedgerItemStore.products(at, parts));
        products.addAll(LedgerItemStore.products(at, parent));
        for (AssemblyStatement.Quantity some : building.parts().stock()) {
            products.add(at.known(lot(some.lot())).text("product"));
        }
        at.inWindow(building.details().at());
        boolean itself = parts.stream()
                .anyMatch(p -> p.batch().equals(building.item().batch())
                        && p.ranges().contains(building.item().index()));
        unless(!itself, RefusalReason.FIELD, () -> "an item among its own parts");
        AuthorisationRules.allowForeign(at, building, products);
        String name = building.item().toString();
        LedgerItemStore.change(at, parent, item -> workedOn(at, building, item));
        if (building instanceof AssembleStatement) {
            LedgerItemStore.change(
                    at,
                    parts,
                    item -> CustodyRules.held(at, item).takenOut(item).consumedBy(name));
            building.parts().stock().forEach(s -> hand(at, s.lot(), at.author(), name, s.qty()));
        } else {
            LedgerItemStore.change(at, parts, item -> builtOut(at, name, item));
            building.parts().stock().forEach(s -> hand(at, s.lot(), name, at.author(), s.qty()));
        }
    }

    /** Refuses unless the item is in the author's custody and not packed. A sold item is repaired by its brand. */
    private static LedgerItem workedOn(EntryContext at, AssemblyStatement building, LedgerItem item) {
        if (item.status().equals(LedgerItem.SOLD) || item.status().equals(LedgerItem.OWNED)) {
            at.onlyBrand(at.known("batch." + building.item().batch()).text("brand"), "the repair of a sold item");
            return item;
        }
        CustodyRules.held(at, item);
        CustodyRules.loose(item);
        return item;
    }

    private static LedgerItem builtOut(EntryContext at, String parent, LedgerItem item) {
        unless(
                item.status().equals(LedgerItem.CONSUMED) && item.consumer().equals(Optional.of(parent)),
                RefusalReason.STATE,
                () -> "a part is not in item " + parent);
        return item.builtOut(at.author());
    }

    static void flow(EntryContext at, CountedPartsStatement stock) {
        CanonicalJson lot = at.known(lot(stock.lot()));
        stock.to().ifPresent(to -> at.known("party." + to));
        at.inWindow(stock.details().at());
        AuthorisationRules.allow(at, stock, Set.of(lot.text("product")));
        switch (stock.flow()) {
            case IN -> put(at, stock.lot(), at.author(), stock.qty());
            case OUT -> take(at, stock.lot(), at.author(), stock.qty());
            case OVER -> hand(at, stock.lot(), at.author(), stock.to().orElseThrow(), stock.qty());
        }
    }

    private static void hand(EntryContext at, String lot, String from, String to, long qty) {
        take(at, lot, from, qty);
        put(at, lot, to, qty);
    }

    private static void take(EntryContext at, String lot, String holder, long qty) {
        long there = there(at, lot, holder);
        unless(there >= qty, RefusalReason.STOCK, () -> there + " of lot " + lot + " at " + holder + ", not " + qty);
        keep(at, lot, holder, there - qty);
    }

    private static void put(EntryContext at, String lot, String holder, long qty) {
        long there = there(at, lot, holder);
        unless(
                there <= ChainLimits.NUMBER_MAX - qty,
                RefusalReason.STOCK,
                () -> "more of lot " + lot + " at " + holder + " than can be counted");
        keep(at, lot, holder, there + qty);
    }

    private static long there(EntryContext at, String lot, String holder) {
        return at.state().value(stock(lot, holder)).map(v -> v.whole("qty")).orElse(0L);
    }

    private static void keep(EntryContext at, String lot, String holder, long qty) {
        at.state().put(stock(lot, holder), CanonicalJson.EMPTY.with("qty", qty));
    }

    /** @param holder a party, or the item ("ref/index") that consumed the parts */
    private static String stock(String lot, String holder) {
        return "stock." + lot + "." + holder;
    }

    private static String lot(String lot) {
        return "lot." + lot;
    }

    static List<BatchItems> single(ItemReference name) {
        return List.of(new BatchItems(name.batch(), IndexRanges.of(name.index(), name.index())));
    }
}
