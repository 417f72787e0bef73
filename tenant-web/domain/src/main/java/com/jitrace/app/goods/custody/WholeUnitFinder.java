package com.jitrace.app.goods.custody;

import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.expected.PendingGoodsState;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventGoods;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the units whose items are all named. An entry that names items takes them out of their cases; an entry that names the case leaves them
 * packed.
 */
public final class WholeUnitFinder {

    private final PendingGoodsState goods;
    private final AuthorisableAct act;

    /** By unit: how many of the items directly in it are named, and the shares that name any in it or deeper. */
    private final Map<String, Integer> named = new TreeMap<>();

    private final Map<String, List<SelectionBrandShare>> naming = new HashMap<>();
    private final Map<String, Boolean> filled = new HashMap<>();
    private final Map<String, SelectionBrandShare> whole = new HashMap<>();
    private final Set<String> widened = new HashSet<>();

    /**
     * @param goods read with the neighbours of these items
     * @param shares all that move together; no item is in two of them
     */
    public WholeUnitFinder(PendingGoodsState goods, AuthorisableAct act, List<SelectionBrandShare> shares) {
        this.goods = goods;
        this.act = act;
        for (SelectionBrandShare share : goods.isReliable() ? shares : List.<SelectionBrandShare>of()) {
            for (ItemValueMap.Part<ItemState> part : goods.states(share.items())) {
                named.merge(part.value().unit(), part.count(), Integer::sum);
                goods.outwards(part.value().unit())
                        .forEach(unit -> naming.computeIfAbsent(unit, first -> new ArrayList<>())
                                .add(share));
            }
        }
        named.remove("");
    }

    /** The units out of which items are taken. */
    public List<String> opened() {
        return named.keySet().stream().filter(unit -> carrier(unit).isEmpty()).toList();
    }

    /** Lets those units move as a whole, too. */
    public void keepAllClosed() {
        widened.addAll(opened());
    }

    /** Some of the shares as entries name them: the items that move by themselves, and each unit once. */
    public List<SelectionBrandShare> divide(List<SelectionBrandShare> shares) {
        if (named.isEmpty() && shares.size() == 1) {
            return shares;
        }
        List<SelectionBrandShare> all = new ArrayList<>();
        Map<String, SelectionBrandShare> units = new LinkedHashMap<>();
        for (SelectionBrandShare share : shares) {
            share.unit().ifPresent(unit -> units.put(unit, share));
            List<BatchItems> rest = new ArrayList<>();
            for (ItemValueMap.Part<ItemState> part : goods.states(share.items())) {
                carrier(part.value().unit())
                        .ifPresentOrElse(
                                unit -> units.put(unit, whole.computeIfAbsent(unit, this::share)),
                                () -> rest.add(part.items()));
            }
            all.addAll(share.with(ItemListJoiner.joined(rest.stream())));
        }
        all.addAll(units.values());
        return all;
    }

    private SelectionBrandShare share(String unit) {
        return SelectionBrandShare.together(EventGoods.unit(unit), Objects.requireNonNull(naming.get(unit)))
                .of(EventGoods.unit(unit), ItemListJoiner.count(goods.contents(unit)));
    }

    /** The outermost unit that moves with the items of this one. Only a brand's shipment takes a case off its pallet unasked. */
    private Optional<String> carrier(String unit) {
        if (!named.containsKey(unit)) {
            return Optional.empty();
        }
        boolean offPallet = act == AuthorisableAct.SHIP
                && Objects.requireNonNull(naming.get(unit)).getFirst().own();
        return goods.outwards(unit).reversed().stream()
                .filter(one -> widened.contains(one)
                        || ((offPallet || goods.around(one).isEmpty()) && isFilled(one)))
                .findFirst();
    }

    private boolean isFilled(String unit) {
        Boolean known = filled.get(unit);
        if (known == null) {
            known = ItemListJoiner.count(goods.itemsIn(unit)) == named.getOrDefault(unit, 0)
                    && goods.unitsIn(unit).allMatch(this::isFilled);
            filled.put(unit, known);
        }
        return known;
    }
}
