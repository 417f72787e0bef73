package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolation.unless;

import com.jitrace.chain.entry.Assemble;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Building;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ItemName;
import com.jitrace.chain.entry.Limits;
import com.jitrace.chain.entry.Ranges;
import com.jitrace.chain.entry.Reason;
import com.jitrace.chain.entry.Stock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Assembly and counted stock. Stock only moves between parties and the items that consumed it; it is created only by "in" and removed only by
 * "out".
 */
final class Parts {
    private Parts() {}

    static void build(Context at, Building building) {
        List<BatchItems> parts = building.parts().items();
        List<BatchItems> parent = single(building.item());
        Items.known(at, parent);
        Items.known(at, parts);
        Set<String> products = new TreeSet<>(Items.products(at, parts));
        products.addAll(Items.products(at, parent));
        for (Building.Quantity some : building.parts().stock()) {
            products.add(at.known(lot(some.lot())).text("product"));
        }
        at.inWindow(building.details().at());
        boolean itself = parts.stream()
                .anyMatch(p -> p.batch().equals(building.item().batch())
                        && p.ranges().contains(building.item().index()));
        unless(!itself, Reason.FIELD, () -> "an item among its own parts");
        Authorisations.allowForeign(at, building, products);
        String name = building.item().toString();
        Items.change(at, parent, item -> workedOn(at, building, item));
        if (building instanceof Assemble) {
            Items.change(
                    at, parts, item -> Custody.held(at, item).takenOut(item).consumedBy(name));
            building.parts().stock().forEach(s -> hand(at, s.lot(), at.author(), name, s.qty()));
        } else {
            Items.change(at, parts, item -> builtOut(at, name, item));
            building.parts().stock().forEach(s -> hand(at, s.lot(), name, at.author(), s.qty()));
        }
    }

    /** Refuses unless the item is in the author's custody and not packed. A sold item is repaired by its brand. */
    private static Item workedOn(Context at, Building building, Item item) {
        if (item.status().equals(Item.SOLD) || item.status().equals(Item.OWNED)) {
            at.onlyBrand(at.known("batch." + building.item().batch()).text("brand"), "the repair of a sold item");
            return item;
        }
        Custody.held(at, item);
        Custody.loose(item);
        return item;
    }

    private static Item builtOut(Context at, String parent, Item item) {
        unless(
                item.status().equals(Item.CONSUMED) && item.consumer().equals(Optional.of(parent)),
                Reason.STATE,
                () -> "a part is not in item " + parent);
        return item.builtOut(at.author());
    }

    static void flow(Context at, Stock stock) {
        CanonicalJson lot = at.known(lot(stock.lot()));
        stock.to().ifPresent(to -> at.known("party." + to));
        at.inWindow(stock.details().at());
        Authorisations.allow(at, stock, Set.of(lot.text("product")));
        switch (stock.flow()) {
            case IN -> put(at, stock.lot(), at.author(), stock.qty());
            case OUT -> take(at, stock.lot(), at.author(), stock.qty());
            case OVER -> hand(at, stock.lot(), at.author(), stock.to().orElseThrow(), stock.qty());
        }
    }

    private static void hand(Context at, String lot, String from, String to, long qty) {
        take(at, lot, from, qty);
        put(at, lot, to, qty);
    }

    private static void take(Context at, String lot, String holder, long qty) {
        long there = there(at, lot, holder);
        unless(there >= qty, Reason.STOCK, () -> there + " of lot " + lot + " at " + holder + ", not " + qty);
        keep(at, lot, holder, there - qty);
    }

    private static void put(Context at, String lot, String holder, long qty) {
        long there = there(at, lot, holder);
        unless(
                there <= Limits.NUMBER_MAX - qty,
                Reason.STOCK,
                () -> "more of lot " + lot + " at " + holder + " than can be counted");
        keep(at, lot, holder, there + qty);
    }

    private static long there(Context at, String lot, String holder) {
        return at.state().value(stock(lot, holder)).map(v -> v.whole("qty")).orElse(0L);
    }

    private static void keep(Context at, String lot, String holder, long qty) {
        at.state().put(stock(lot, holder), CanonicalJson.EMPTY.with("qty", qty));
    }

    /** @param holder a party, or the item ("ref/index") that consumed the parts */
    private static String stock(String lot, String holder) {
        return "stock." + lot + "." + holder;
    }

    private static String lot(String lot) {
        return "lot." + lot;
    }

    static List<BatchItems> single(ItemName name) {
        return List.of(new BatchItems(name.batch(), Ranges.of(name.index(), name.index())));
    }
}
