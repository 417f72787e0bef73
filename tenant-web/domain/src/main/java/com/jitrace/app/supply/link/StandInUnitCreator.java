package com.jitrace.app.supply.link;

import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.supplied.StandInItemMapping;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** New units for stand-ins, one for each labelled unit that the sale of their originals has emptied. */
final class StandInUnitCreator {
    private record NewUnit(String id, String label, List<GoodsSelection.Range> items, Set<String> units) {}

    private final Map<String, Optional<NewUnit>> byOriginal = new LinkedHashMap<>();

    /** In a session on the sender's database. */
    StandInUnitCreator(
            ItemEventRepository itemEventRepository,
            UnitRepository unitRepository,
            UnitLabelRepository unitLabelRepository,
            Supplier<String> ids,
            List<StandInItemMapping> all) {

        Function<String, Optional<NewUnit>> mirror = unit -> byOriginal.computeIfAbsent(
                unit,
                first -> unitLabelRepository
                        .sscc(unit)
                        .filter(label -> unitRepository.contents(unit).isEmpty())
                        .map(label -> new NewUnit(ids.get(), label, new ArrayList<>(), new TreeSet<>())));
        for (StandInItemMapping pairs : all) {
            int next = 0;
            for (ItemValueMap.Part<String> part : unitsAtSale(itemEventRepository, pairs)) {
                GoodsSelection.Range standIns =
                        new GoodsSelection.Range(pairs.standInRef(), next, next + part.count() - 1);
                next += part.count();
                List<NewUnit> outwards = unitRepository.around(part.value()).stream()
                        .flatMap(unit -> mirror.apply(unit.id()).stream())
                        .toList();
                outwards.stream().findFirst().ifPresent(inner -> inner.items().add(standIns));
                for (int level = 1; level < outwards.size(); level++) {
                    outwards.get(level).units().add(outwards.get(level - 1).id());
                }
            }
        }
    }

    private static List<ItemValueMap.Part<String>> unitsAtSale(
            ItemEventRepository itemEventRepository, StandInItemMapping pairs) {
        BatchItems items = new BatchItems(pairs.ref().value(), pairs.items());
        ItemValueMap<String> units = new ItemValueMap<>("");
        itemEventRepository.near(pairs.ref(), ItemStateRun.spansOf(items), Long.MAX_VALUE).stream()
                .filter(step -> step.act().equals(AuthorisableAct.SELL.written()))
                .forEach(sale -> units.put(
                        sale.ref(), sale.first(), sale.last(), sale.prior().unit()));
        return units.of(List.of(items));
    }

    /** By the ids of the new units. */
    Map<String, String> labels() {
        return all().collect(Collectors.toMap(NewUnit::id, NewUnit::label));
    }

    List<MovementStep> packings(Optional<PlaceInput> where) {
        List<MovementStep> steps = new ArrayList<>();
        all().forEach(unit -> {
            MovementAction pack =
                    new MovementAction.Pack(unit.id(), MovementAction.Pack.Target.NEW, Optional.empty(), false);
            if (!unit.items().isEmpty()) {
                steps.add(new MovementStep(0, pack, new GoodsSelection.OfRanges(unit.items()), where));
            }
            if (!unit.units().isEmpty()) {
                steps.add(new MovementStep(
                        0, pack, new GoodsSelection.Found(List.of(), List.copyOf(unit.units())), where));
            }
        });
        return MovementStep.innermostFirst(steps);
    }

    private Stream<NewUnit> all() {
        return byOriginal.values().stream().flatMap(Optional::stream);
    }
}
