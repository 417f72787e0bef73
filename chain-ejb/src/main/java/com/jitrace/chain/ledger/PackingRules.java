package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.RefusalReason;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Packs and unpacks. Contents are written only then, not when the unit is shipped or received. */
final class PackingRules {
    private PackingRules() {}

    static void pack(EntryContext at, PackingStatement packing) {
        PackingStatement.Contents contents = packing.contents();
        LedgerItemStore.known(at, contents.items());
        List<LedgerUnit> units =
                contents.units().stream().map(id -> LedgerUnit.known(at, id)).toList();
        Optional<LedgerUnit> known =
                at.state().value(LedgerUnit.key(packing.unit())).map(f -> new LedgerUnit(packing.unit(), f));
        at.inWindow(packing.details().at());
        SortedSet<String> products = new TreeSet<>(LedgerItemStore.products(at, contents.items()));
        units.forEach(unit -> products.addAll(unit.products()));
        if (packing instanceof PackGoodsStatement) {
            known.ifPresent(unit -> products.addAll(unit.products()));
            AuthorisationRules.allow(at, packing, products);
            into(at, packing, known.orElse(LedgerUnit.fresh(packing.unit(), at.author())), units, products);
        } else {
            LedgerUnit unit = known.orElseThrow(
                    () -> RuleViolationException.rule(RefusalReason.UNKNOWN, LedgerUnit.key(packing.unit())));
            AuthorisationRules.allow(at, packing, products);
            out(at, packing, unit, units);
        }
    }

    /** Cycles are impossible: a unit that is inside another one can neither be packed again nor take in anything. */
    private static void into(
            EntryContext at,
            PackingStatement pack,
            LedgerUnit unit,
            List<LedgerUnit> units,
            SortedSet<String> products) {
        unit.held(at);
        units.forEach(inner -> inner.held(at));
        unless(
                products.size() <= ChainLimits.UNIT_PRODUCTS_MAX,
                RefusalReason.LIMIT,
                () -> "more than " + ChainLimits.UNIT_PRODUCTS_MAX + " products in a unit");
        long depth = units.stream().mapToLong(inner -> inner.depth() + 1).reduce(unit.depth(), Math::max);
        unless(
                depth <= ChainLimits.UNIT_DEPTH_MAX,
                RefusalReason.LIMIT,
                () -> "units more than " + ChainLimits.UNIT_DEPTH_MAX + " deep");
        LedgerItemStore.change(at, pack.contents().items(), item -> {
            CustodyRules.held(at, item);
            CustodyRules.loose(item);
            return item.packedInto(unit.id());
        });
        units.forEach(inner -> inner.packedInto(unit.id()).keep(at));
        unit.holding(products, depth).keep(at);
    }

    private static void out(EntryContext at, PackingStatement unpack, LedgerUnit unit, List<LedgerUnit> units) {
        LedgerUnit top = unit.topmost(at);
        top.held(at);
        boolean recalled = unit.recalledWithin(at);
        LedgerItemStore.change(at, unpack.contents().items(), item -> {
            unless(
                    item.unit().equals(Optional.of(unit.id())),
                    RefusalReason.STATE,
                    () -> "an item is not directly in unit " + unit.id());
            return item.takenOut(top.custodian(), recalled || item.recalled());
        });
        for (LedgerUnit inner : units) {
            unless(
                    inner.inside().equals(Optional.of(unit.id())),
                    RefusalReason.STATE,
                    () -> "unit " + inner.id() + " is not directly in unit " + unit.id());
            inner.takenOut(top, recalled).keep(at);
        }
        unit.keep(at);
    }
}
