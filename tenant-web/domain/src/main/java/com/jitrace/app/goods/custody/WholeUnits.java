package com.jitrace.app.goods.custody;

import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Pack;
import com.jitrace.chain.entry.Ranges;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.hibernate.Session;

/**
 * Finds the units whose items are all named. An entry that names items takes them out of their cases; an entry that names the case leaves them
 * packed.
 */
public final class WholeUnits {
    private static final int IDS_PER_QUESTION = 500;
    private static final String SHIP = "ship";

    /** Acts that can name a unit instead of its items. */
    private static final Set<String> KEEPING = Set.of(SHIP, "receive", "pack");

    /**
     * Items grouped by the units that they fill.
     *
     * @param whole units whose items are all named, with the number of items; only the outermost
     * @param partlySelected units of which only some items are named
     * @param rest the items that fill no unit
     */
    public record Sorted(Map<String, Integer> whole, Set<String> partlySelected, List<BatchItems> rest) {}

    private final Session session;
    private final ExpectedGoods goods;
    private final Map<String, Integer> packing = new HashMap<>();
    private final Map<String, List<String>> into = new HashMap<>();

    private final Map<String, Integer> named = new TreeMap<>();
    private final Map<String, Integer> held = new HashMap<>();
    private final Map<String, List<String>> inside = new HashMap<>();

    public WholeUnits(Session session, ExpectedGoodsReader.Outlook outlook) {
        this.session = session;
        this.goods = outlook.goods();
        for (Outbox.OnTheWay decision : outlook.onTheWay()) {
            decision.statements().forEach(statement -> {
                if (statement instanceof Pack pack) {
                    int items = pack.contents().items().stream()
                            .mapToInt(some -> some.ranges().count())
                            .sum();
                    packing.merge(pack.unit(), items, Integer::sum);
                    into.computeIfAbsent(pack.unit(), unit -> new ArrayList<>())
                            .addAll(pack.contents().units());
                }
            });
        }
    }

    /**
     * Divides a share for an act: a unit whose items are all named is moved as that unit.
     *
     * @param partlySelected whether units of which only some items are named move as a whole, too
     */
    public static List<BrandShare> parts(
            Session session,
            ExpectedGoodsReader.Outlook outlook,
            String act,
            BrandShare share,
            boolean partlySelected) {
        if (!KEEPING.contains(act) || share.items().isEmpty()) {
            return List.of(share);
        }
        WholeUnits units = new WholeUnits(session, outlook);
        Sorted sorted = units.sort(share.items(), act.equals(SHIP) && share.own());
        if (sorted.whole().isEmpty() && !partlySelected) {
            return List.of(share);
        }
        Map<String, Integer> whole = new LinkedHashMap<>(sorted.whole());
        List<BatchItems> rest = sorted.rest();
        if (partlySelected) {
            Set<String> kept = new HashSet<>();
            sorted.partlySelected().stream()
                    .filter(unit -> units.isOutermostOf(unit, sorted.partlySelected()))
                    .forEach(unit -> {
                        whole.put(unit, units.heldWithin(unit));
                        units.keep(unit, kept);
                    });
            rest = units.without(rest, kept);
        }
        List<BrandShare> parts = new ArrayList<>();
        if (!rest.isEmpty()) {
            parts.add(share.of(
                    new Goods.Loose(rest),
                    rest.stream().mapToInt(some -> some.ranges().count()).sum()));
        }
        whole.forEach((unit, items) -> parts.add(share.of(Goods.unit(unit), items)));
        return parts;
    }

    private boolean isOutermostOf(String unit, Set<String> partlySelected) {
        String around = around(unit);
        while (!around.isEmpty()) {
            if (partlySelected.contains(around)) {
                return false;
            }
            around = around(around);
        }
        return true;
    }

    private int heldWithin(String unit) {
        return held.getOrDefault(unit, 0)
                + inside.getOrDefault(unit, List.of()).stream()
                        .mapToInt(this::heldWithin)
                        .sum();
    }

    /** @param inner whether a filled unit counts when the unit around it is not filled */
    public Sorted sort(List<BatchItems> items, boolean inner) {
        for (BatchItems some : items) {
            for (Ranges.Range range : some.ranges().ranges()) {
                for (Run run : goods.items(some.batch(), range.first(), range.last())) {
                    if (!run.state().unit().isEmpty()) {
                        named.merge(run.state().unit(), run.count(), Integer::sum);
                    }
                }
            }
        }
        if (named.isEmpty()) {
            return new Sorted(Map.of(), Set.of(), items);
        }
        Set<String> outermost = new TreeSet<>();
        named.keySet().forEach(unit -> outermost.add(goods.outermost(unit)));
        look(outermost);
        Map<String, Integer> whole = new LinkedHashMap<>();
        Set<String> kept = new HashSet<>();
        outermost.forEach(unit -> pick(unit, inner, whole, kept));
        Set<String> partlySelected = new TreeSet<>(named.keySet());
        partlySelected.removeAll(kept);
        return new Sorted(whole, partlySelected, without(items, kept));
    }

    private String around(String unit) {
        return goods.unit(unit).map(ExpectedGoods.UnitState::inside).orElse("");
    }

    /** Reads the contents of these units, level by level. */
    private void look(Collection<String> outermost) {
        List<String> level = List.copyOf(outermost);
        while (!level.isEmpty()) {
            List<String> next = new ArrayList<>();
            for (int from = 0; from < level.size(); from += IDS_PER_QUESTION) {
                List<String> some = level.subList(from, Math.min(level.size(), from + IDS_PER_QUESTION));
                count(some);
                session
                        .createQuery("from PackedUnit u where u.inside in (:units)", PackedUnit.class)
                        .setParameterList("units", some)
                        .list()
                        .stream()
                        .filter(unit -> around(unit.id()).equals(unit.inside()))
                        .forEach(unit -> put(unit.inside(), unit.id(), next));
            }
            level.forEach(unit -> into.getOrDefault(unit, List.of()).forEach(inner -> put(unit, inner, next)));
            level = next;
        }
    }

    private void put(String unit, String inner, List<String> next) {
        inside.computeIfAbsent(unit, u -> new ArrayList<>()).add(inner);
        next.add(inner);
    }

    private void count(List<String> units) {
        session.createQuery(
                        "select r.unit, sum(r.lastIndex - r.id.firstIndex + 1) from ItemRun r where r.unit in (:units)"
                                + " group by r.unit",
                        Object[].class)
                .setParameterList("units", units)
                .list()
                .forEach(row -> held.put((String) row[0], ((Number) row[1]).intValue()));
        units.forEach(unit -> held.merge(unit, packing.getOrDefault(unit, 0), Integer::sum));
    }

    private void pick(String unit, boolean inner, Map<String, Integer> whole, Set<String> kept) {
        int items = countWithin(unit);
        if (items > 0 && isFilled(unit) && (inner || around(unit).isEmpty())) {
            whole.put(unit, items);
            keep(unit, kept);
        } else {
            inside.getOrDefault(unit, List.of()).forEach(one -> pick(one, inner, whole, kept));
        }
    }

    private boolean isFilled(String unit) {
        return held.getOrDefault(unit, 0).equals(named.getOrDefault(unit, 0))
                && inside.getOrDefault(unit, List.of()).stream().allMatch(this::isFilled);
    }

    private int countWithin(String unit) {
        return named.getOrDefault(unit, 0)
                + inside.getOrDefault(unit, List.of()).stream()
                        .mapToInt(this::countWithin)
                        .sum();
    }

    private void keep(String unit, Set<String> kept) {
        kept.add(unit);
        inside.getOrDefault(unit, List.of()).forEach(inner -> keep(inner, kept));
    }

    private List<BatchItems> without(List<BatchItems> items, Set<String> kept) {
        if (kept.isEmpty()) {
            return items;
        }
        List<BatchItems> rest = new ArrayList<>();
        for (BatchItems some : items) {
            List<Ranges.Range> left = new ArrayList<>();
            for (Ranges.Range range : some.ranges().ranges()) {
                goods.items(some.batch(), range.first(), range.last()).stream()
                        .filter(run -> !kept.contains(run.state().unit()))
                        .forEach(run -> join(left, run));
            }
            if (!left.isEmpty()) {
                rest.add(new BatchItems(some.batch(), new Ranges(left)));
            }
        }
        return rest;
    }

    private static void join(List<Ranges.Range> left, Run run) {
        int end = left.size() - 1;
        if (end >= 0 && left.get(end).last() + 1 == run.first()) {
            left.set(end, new Ranges.Range(left.get(end).first(), run.last()));
        } else {
            left.add(new Ranges.Range(run.first(), run.last()));
        }
    }
}
