package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.EventGoods;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The goods of a brand that some partners hold or expect, in the brand's database and the caller's transaction. */
record PartnerStock(
        MovementQueries movementQueries,
        BatchLotAndProductQueries batchQueries,
        UnitRepository unitRepository,
        Party brand,
        Set<PartyId> partners) {
    /** So many ranges fit into the bytes of an entry. */
    private static final int ENTRY_RANGES_MAX = 1_000;

    private record Held(ItemNumberRange items, PartyId custodian, String unit, ProductId product) {}

    /** By custodian: a share for each outermost unit, and the loose items in portions that fit into an entry. */
    Map<PartyId, List<SelectionBrandShare>> shares() {
        Map<PartyId, List<SelectionBrandShare>> shares = new TreeMap<>();
        runs().stream().collect(Collectors.groupingBy(Held::custodian)).forEach((custodian, held) -> {
            List<SelectionBrandShare> own = shares.computeIfAbsent(custodian, party -> new ArrayList<>());
            held.stream()
                    .collect(Collectors.groupingBy(this::outermost, TreeMap::new, Collectors.toList()))
                    .forEach((unit, runs) -> {
                        if (unit.isEmpty()) {
                            portions(runs)
                                    .forEach(some -> own.add(share(
                                            new EventGoods.Loose(pieces(some).items()), some)));
                        } else {
                            own.add(share(EventGoods.unit(unit), runs));
                        }
                    });
        });
        return shares;
    }

    private List<Held> runs() {
        List<ItemRun> runs = movementQueries.runsOfPartners(partners);
        Map<BatchRef, ProductId> products =
                batchQueries.productsByRef(runs.stream().map(ItemRun::ref).collect(Collectors.toSet()));
        return runs.stream()
                .flatMap(row -> Stream.ofNullable(products.get(row.ref()))
                        .map(product -> new Held(
                                ItemNumberRange.of(row.ref(), row.run().span()),
                                row.run().state().custodian(),
                                row.run().state().unit(),
                                product)))
                .toList();
    }

    private String outermost(Held held) {
        return held.unit().isEmpty()
                ? ""
                : unitRepository.around(held.unit()).getLast().id();
    }

    private static List<List<Held>> portions(List<Held> runs) {
        List<List<Held>> portions = new ArrayList<>(List.of(new ArrayList<>()));
        int room = ChainLimits.ENTRY_ITEMS_MAX;
        for (Held run : runs) {
            for (int first = run.items().first(); first <= run.items().last(); ) {
                if (room == 0 || portions.getLast().size() == ENTRY_RANGES_MAX) {
                    portions.add(new ArrayList<>());
                    room = ChainLimits.ENTRY_ITEMS_MAX;
                }
                int items = Math.min(room, run.items().last() - first + 1);
                portions.getLast()
                        .add(new Held(
                                new ItemNumberRange(run.items().ref(), first, first + items - 1),
                                run.custodian(),
                                "",
                                run.product()));
                room -= items;
                first += items;
            }
        }
        return portions;
    }

    private static ItemSet pieces(List<Held> runs) {
        return ItemSet.of(runs.stream().map(Held::items).toList());
    }

    private SelectionBrandShare share(EventGoods goods, List<Held> runs) {
        return new SelectionBrandShare(
                brand,
                true,
                goods,
                runs.stream().map(Held::product).collect(Collectors.toSet()),
                runs.stream().mapToInt(run -> run.items().count()).sum());
    }
}
