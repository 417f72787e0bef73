package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.World.BRAND;

import com.jitrace.chain.entry.AssembleStatement;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.ChainEntryReference;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.CountedPartsStatement;
import com.jitrace.chain.entry.DestroyStatement;
import com.jitrace.chain.entry.DisassembleStatement;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.OwnerClaimStatement;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.ReturnStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.merkle.Hash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The expected state after a sequence of accepted statements, computed in the simplest way: every item on its own, and the movement of a unit is
 * written to everything in it. It checks no rules.
 */
final class Sketch {
    private static final String NOBODY = "";

    /** An item or a unit; "" stands for an absent value. */
    static final class Thing {
        String status = "released";
        String custodian = BRAND;
        String addressee = NOBODY;
        String inside = NOBODY;
        final List<Hash> history = new ArrayList<>();
        private String last = "";
        private String[] before = {};

        private void about(String entry) {
            last = entry;
            before = new String[] {status, custodian, addressee, inside};
        }

        private void back(String entry) {
            if (last.equals(entry)) {
                status = before[0];
                custodian = before[1];
                addressee = before[3].isEmpty() ? before[2] : NOBODY;
            }
        }
    }

    final Map<Integer, Thing> items = new TreeMap<>();
    final Map<String, Thing> units = new TreeMap<>();
    final Map<String, Long> stock = new HashMap<>();
    long stockIn;
    long stockOut;

    Sketch(int count) {
        for (int i = 0; i < count; i++) {
            items.put(i, new Thing());
        }
    }

    static List<Integer> indices(List<BatchItems> items) {
        List<Integer> indices = new ArrayList<>();
        for (BatchItems some : items) {
            for (IndexRanges.Range range : some.ranges().ranges()) {
                for (int i = range.first(); i <= range.last(); i++) {
                    indices.add(i);
                }
            }
        }
        return indices;
    }

    Thing item(int index) {
        return Objects.requireNonNull(items.get(index), () -> "item " + index);
    }

    Thing unit(String id) {
        return Objects.requireNonNull(units.get(id), () -> "unit " + id);
    }

    private List<Thing> things(List<BatchItems> named) {
        return indices(named).stream().map(this::item).toList();
    }

    /** Applies an accepted statement. */
    void draw(Statement statement, String author, ChainEntryReference name, Hash leaf) {
        if (statement instanceof MovementStatement movement) {
            List<Thing> named = movement.goods() instanceof EventGoods.Loose loose
                    ? things(loose.items())
                    : List.of(unit(((EventGoods.OfUnit) movement.goods()).unit()));
            named.forEach(thing -> move(movement, author, name.toString(), thing));
            named.forEach(thing -> thing.history.add(leaf));
            if (movement.goods() instanceof EventGoods.OfUnit unit) {
                spread(unit.unit());
            }
        } else if (statement instanceof PackingStatement packing) {
            pack(packing, author, name.toString(), leaf);
        } else if (statement instanceof AssemblyStatement building) {
            build(building, author, name.toString(), leaf);
        } else if (statement instanceof CountedPartsStatement flow) {
            flow(flow, author);
        } else if (statement instanceof OwnerClaimStatement claim) {
            Thing item = item(claim.item().index());
            item.about(name.toString());
            item.addressee = item.inside.isEmpty() ? item.addressee : NOBODY;
            out(item);
            item.status = "owned";
            item.history.add(leaf);
        }
    }

    private void move(MovementStatement movement, String author, String name, Thing thing) {
        if (movement instanceof CorrectStatement correct) {
            thing.back(correct.entry().toString());
            thing.last = name;
            return;
        }
        thing.about(name);
        if (movement instanceof ShipStatement ship) {
            out(thing);
            thing.addressee = ship.to();
        } else if (movement instanceof ReceiveStatement) {
            thing.custodian = author;
            thing.addressee = NOBODY;
        } else if (movement instanceof SellStatement) {
            out(thing);
            thing.status = "sold";
        } else if (movement instanceof ReturnStatement) {
            thing.status = "released";
            thing.custodian = author;
        } else if (movement instanceof CancelStatement || movement instanceof DestroyStatement) {
            out(thing);
            thing.status = movement instanceof CancelStatement ? "cancelled" : "destroyed";
            thing.addressee = NOBODY;
        }
    }

    /** Removes a thing from its unit. A part that an item consumed stays where it is. */
    private static void out(Thing thing) {
        thing.inside = thing.inside.contains("/") ? thing.inside : NOBODY;
    }

    /** Everything in a unit has the custodian and addressee of the unit. */
    private void spread(String unit) {
        Thing outer = unit(unit);
        for (Thing item : items.values()) {
            if (item.inside.equals(unit)) {
                item.custodian = outer.custodian;
                item.addressee = outer.addressee;
            }
        }
        units.forEach((id, inner) -> {
            if (inner.inside.equals(unit)) {
                inner.custodian = outer.custodian;
                inner.addressee = outer.addressee;
                spread(id);
            }
        });
    }

    private void pack(PackingStatement packing, String author, String name, Hash leaf) {
        Thing unit = units.computeIfAbsent(packing.unit(), id -> {
            Thing fresh = new Thing();
            fresh.custodian = author;
            return fresh;
        });
        List<Thing> contents = new ArrayList<>(things(packing.contents().items()));
        packing.contents().units().forEach(id -> contents.add(unit(id)));
        for (Thing thing : contents) {
            thing.about(name);
            thing.inside = packing instanceof PackGoodsStatement ? packing.unit() : NOBODY;
            thing.history.add(leaf);
        }
        unit.about(name);
        unit.history.add(leaf);
    }

    private void build(AssemblyStatement building, String author, String name, Hash leaf) {
        Thing parent = item(building.item().index());
        parent.about(name);
        parent.history.add(leaf);
        boolean into = building instanceof AssembleStatement;
        for (Thing part : things(building.parts().items())) {
            part.about(name);
            part.status = into ? "consumed" : "released";
            part.inside = into ? building.item().toString() : NOBODY;
            part.custodian = author;
            part.history.add(leaf);
        }
        for (AssemblyStatement.Quantity some : building.parts().stock()) {
            String item = building.item().toString();
            stock.merge(into ? author : item, -some.qty(), Long::sum);
            stock.merge(building instanceof DisassembleStatement ? author : item, some.qty(), Long::sum);
        }
    }

    private void flow(CountedPartsStatement flow, String author) {
        switch (flow.flow()) {
            case IN -> {
                stock.merge(author, flow.qty(), Long::sum);
                stockIn += flow.qty();
            }
            case OUT -> {
                stock.merge(author, -flow.qty(), Long::sum);
                stockOut += flow.qty();
            }
            case OVER -> {
                stock.merge(author, -flow.qty(), Long::sum);
                stock.merge(flow.to().orElseThrow(), flow.qty(), Long::sum);
            }
        }
    }
}
