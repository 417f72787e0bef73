package com.jitrace.app.goods.expected;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.ItemRunBuffer;
import com.jitrace.app.sync.readmodel.ItemRunTable;
import com.jitrace.app.sync.readmodel.ItemRunTableRepository;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the state of goods and the organisation's own uncertified steps. The result needs no session. */
@ApplicationScoped
public class PendingGoodsStateReader {

    /** With this many uncertified decisions nothing is predicted, and only the validators check. */
    private static final int ON_THE_WAY_MAX = 200;

    /**
     * What to read.
     *
     * @param units ids; they are read with their contents
     * @param neighbours whether all that shares a case or pallet with the items is read too
     */
    public record Wanted(List<BatchItems> items, Collection<String> units, boolean neighbours) {}

    private final Outbox outbox;
    private final ItemRunTableRepository itemRunTableRepository;
    private final UnitRepository unitRepository;

    @Inject
    PendingGoodsStateReader(
            Outbox outbox, ItemRunTableRepository itemRunTableRepository, UnitRepository unitRepository) {
        this.outbox = outbox;
        this.itemRunTableRepository = itemRunTableRepository;
        this.unitRepository = unitRepository;
    }

    /** Pending steps are read first: one that becomes final meanwhile is then applied twice, which does no harm. */
    public PendingGoodsState read(Wanted wanted) {
        Optional<List<Outbox.OnTheWay>> pending = outbox.allOnTheirWay(wanted.items(), ON_THE_WAY_MAX);
        if (pending.isEmpty()) {
            PendingGoodsState goods = read(wanted, wanted.units().isEmpty() ? List.of() : outbox.onTheirWay(List.of()));
            goods.markUnreliable();
            return goods;
        }
        PendingGoodsState goods = read(wanted, pending.get());
        List<BatchItems> packed = unitsWithContents(wanted, goods)
                .flatMap(unit -> goods.contents(unit).stream())
                .toList();
        if (packed.isEmpty()) {
            return goods;
        }
        // pending sales are found by their items, which are known only now; if they are too many, the first result
        // is still right about the named items
        return outbox.allOnTheirWay(
                        Stream.concat(wanted.items().stream(), packed.stream()).toList(), ON_THE_WAY_MAX)
                .filter(all -> !pending.get().containsAll(all))
                .map(all -> read(wanted, all))
                .orElse(goods);
    }

    private static Stream<String> unitsWithContents(Wanted wanted, PendingGoodsState goods) {
        Stream<String> around = goods.states(wanted.neighbours() ? wanted.items() : List.of()).stream()
                .map(part -> part.value().unit())
                .filter(unit -> !unit.isEmpty())
                .map(goods::outermost);
        return Stream.concat(wanted.units().stream(), around).distinct();
    }

    private PendingGoodsState read(Wanted wanted, List<Outbox.OnTheWay> pending) {
        Map<String, PendingGoodsState.UnitState> units = new HashMap<>();
        PendingGoodsState goods = new PendingGoodsState(id -> Optional.ofNullable(units.get(id)));
        Set<String> named = new HashSet<>(wanted.units());
        named.addAll(readItems(wanted.items(), goods));
        readOutwards(unitRepository, named, units);
        Map<String, List<String>> packings = pendingPackings(pending);
        Set<String> opened = new HashSet<>(wanted.units());
        if (wanted.neighbours()) {
            opened.addAll(units.keySet());
            opened.addAll(packings.keySet());
        }
        readInwards(unitRepository, opened, packings, goods).forEach(unit -> units.putIfAbsent(unit.id(), state(unit)));
        pending.forEach(decision -> decision.statements().stream()
                .filter(statement -> !opened.isEmpty() || !sellsOnlyOthers(statement, wanted.items()))
                .forEach(statement -> goods.expect(decision.partyId(), statement)));
        return goods;
    }

    /** Returns the units that the items are in. */
    private Set<String> readItems(List<BatchItems> items, PendingGoodsState goods) {
        Set<String> units = new HashSet<>();
        ItemRunBuffer certified = itemRunTableRepository.buffer(ItemRunTable.READ_MODEL);
        certified.preload(items);
        for (BatchItems some : items) {
            for (IndexSpan span : ItemStateRun.spansOf(some)) {
                List<ItemStateRun> runs = certified.within(new BatchRef(some.batch()), span);
                goods.know(new BatchRef(some.batch()), runs);
                runs.forEach(run -> units.add(run.state().unit()));
            }
        }
        units.remove("");
        return units;
    }

    private static void readOutwards(
            UnitRepository stored, Set<String> named, Map<String, PendingGoodsState.UnitState> units) {
        List<String> level = List.copyOf(named);
        while (!level.isEmpty()) {
            List<PackedUnit> found = stored.findAll(level);
            found.forEach(unit -> units.put(unit.id(), state(unit)));
            level = found.stream()
                    .map(PackedUnit::inside)
                    .filter(id -> !id.isEmpty() && !units.containsKey(id))
                    .distinct()
                    .toList();
        }
    }

    /** Returns the certified units inside these. */
    private static List<PackedUnit> readInwards(
            UnitRepository stored, Set<String> opened, Map<String, List<String>> packings, PendingGoodsState goods) {
        List<PackedUnit> inner = new ArrayList<>();
        Set<String> seen = new HashSet<>(opened);
        List<String> level = List.copyOf(opened);
        while (!level.isEmpty()) {
            List<PackedUnit> found = stored.insideAny(level);
            found.forEach(unit -> goods.knowInside(unit.inside(), unit.id()));
            inner.addAll(found);
            level = Stream.concat(
                            found.stream().map(PackedUnit::id),
                            level.stream().flatMap(unit -> packings.getOrDefault(unit, List.of()).stream()))
                    .filter(seen::add)
                    .toList();
        }
        stored.directlyInAny(List.copyOf(seen)).forEach(row -> goods.know(row.ref(), List.of(row.run())));
        return inner;
    }

    /** For each unit that is being packed, the units that go into it. */
    private static Map<String, List<String>> pendingPackings(List<Outbox.OnTheWay> pending) {
        return pending.stream()
                .flatMap(decision -> decision.statements().stream())
                .filter(PackGoodsStatement.class::isInstance)
                .map(PackGoodsStatement.class::cast)
                .collect(Collectors.groupingBy(
                        PackGoodsStatement::unit,
                        Collectors.flatMapping(pack -> pack.contents().units().stream(), Collectors.toList())));
    }

    /** Busy tills have thousands of scattered items on their way, and applying each would cost more than the rest of a request. */
    private static boolean sellsOnlyOthers(Statement statement, List<BatchItems> items) {
        return statement instanceof SellStatement sale
                && sale.goods() instanceof EventGoods.Loose sold
                && sold.items().stream().noneMatch(some -> items.stream().anyMatch(asked -> overlap(some, asked)));
    }

    private static boolean overlap(BatchItems some, BatchItems others) {
        Comparator<IndexRanges.Range> apart =
                (one, other) -> one.last() < other.first() ? -1 : one.first() > other.last() ? 1 : 0;
        return some.batch().equals(others.batch())
                && some.ranges().ranges().stream()
                        .anyMatch(range ->
                                Collections.binarySearch(others.ranges().ranges(), range, apart) >= 0);
    }

    private static PendingGoodsState.UnitState state(PackedUnit unit) {
        return new PendingGoodsState.UnitState(unit.custody(), unit.inside(), true);
    }
}
