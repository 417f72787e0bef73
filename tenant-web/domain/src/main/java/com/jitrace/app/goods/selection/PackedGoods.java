package com.jitrace.app.goods.selection;

import com.jitrace.app.goods.unit.UnitLabels;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.Units;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Pack;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.hibernate.Session;

/** The contents of units, including those that the organisation has packed and the chain has not certified yet; in the caller's transaction. */
final class PackedGoods {
    private final Session session;
    private final Units units;
    private final List<Pack> packing = new ArrayList<>();

    PackedGoods(Session session, List<Outbox.OnTheWay> onTheWay) {
        this.session = session;
        this.units = new Units(session);
        onTheWay.forEach(decision -> decision.statements().forEach(statement -> {
            if (statement instanceof Pack pack) {
                packing.add(pack);
            }
        }));
    }

    /** Whether the organisation may see a unit; it always sees those that it is packing itself. */
    boolean isKnownTo(String unit, Set<String> own) {
        return packing.stream().anyMatch(pack -> pack.unit().equals(unit))
                || units.find(unit)
                        .filter(found -> UnitLabels.concerns(session, found, own))
                        .isPresent();
    }

    /** The batches of the items in the unit. */
    Set<String> refs(String unit) {
        Set<String> refs = new TreeSet<>();
        certified(unit).forEach(row -> refs.add(row.ref()));
        items(unit).forEach(some -> refs.add(some.batch()));
        return refs;
    }

    Pieces pieces(String unit) {
        return Pieces.of(certified(unit).stream()
                        .map(row -> new Pieces.Stretch(row.ref(), row.run().span()))
                        .toList())
                .or(Pieces.ofItems(items(unit)));
    }

    int count(String unit) {
        return certified(unit).stream().mapToInt(row -> row.run().count()).sum()
                + items(unit).stream().mapToInt(some -> some.ranges().count()).sum();
    }

    private List<ItemRun> certified(String unit) {
        return session.createQuery("from ItemRun r where r.unit in (:units)", ItemRun.class)
                .setParameterList("units", within(unit))
                .list();
    }

    private List<BatchItems> items(String unit) {
        Set<String> within = within(unit);
        return packing.stream()
                .filter(pack -> within.contains(pack.unit()))
                .flatMap(pack -> pack.contents().items().stream())
                .toList();
    }

    /**
     * The unit and all units inside it. Walking backwards through the packings is enough, because a unit that is inside another cannot take contents
     * any more.
     */
    private Set<String> within(String unit) {
        Set<String> within = new HashSet<>(units.within(unit));
        for (int i = packing.size() - 1; i >= 0; i--) {
            if (within.contains(packing.get(i).unit())) {
                packing.get(i).contents().units().forEach(inner -> within.addAll(units.within(inner)));
            }
        }
        return within;
    }
}
