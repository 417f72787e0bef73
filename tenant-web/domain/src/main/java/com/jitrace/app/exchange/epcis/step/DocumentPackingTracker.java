package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.goods.code.IssuedItem;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Follows what is packed into what through the events of one document. */
final class DocumentPackingTracker {
    /** What is directly in a unit, or what an event names. */
    record Contents(Set<IssuedItem> items, Set<String> units) {
        static Contents none() {
            return new Contents(new LinkedHashSet<>(), new LinkedHashSet<>());
        }

        boolean isEmpty() {
            return items.isEmpty() && units.isEmpty();
        }
    }

    /** Mapping an event reads its units up to five times. Refused and only noted events count too, or they could keep the thread for hours. */
    private static final long READ_ITEMS_MAX = 6L * EpcisStepPlan.ITEM_STEPS_MAX;

    private long readItems;
    private final Function<String, Contents> stored;
    private final Map<String, Contents> units = new HashMap<>();
    /** For the items and units that the document has packed or taken out: the unit around them, or "". */
    private final Map<Object, String> around = new HashMap<>();

    DocumentPackingTracker(Function<String, Contents> stored) {
        this.stored = stored;
    }

    Contents contents(String unit) {
        Contents known = units.computeIfAbsent(unit, stored);
        readItems += known.items().size() + known.units().size();
        if (readItems > READ_ITEMS_MAX) {
            throw new EpcisStepPlan.TooManyItems();
        }
        Contents now = Contents.none();
        known.items().stream().filter(item -> isIn(item, unit)).forEach(now.items()::add);
        known.units().stream().filter(inner -> isIn(inner, unit)).forEach(now.units()::add);
        return now;
    }

    private boolean isIn(Object goods, String unit) {
        return around.getOrDefault(goods, unit).equals(unit);
    }

    /** These goods and all in them, at any depth. */
    Contents within(Contents named) {
        Contents all = Contents.none();
        all.items().addAll(named.items());
        Deque<String> open = new ArrayDeque<>(named.units());
        while (!open.isEmpty()) {
            String unit = open.remove();
            if (all.units().add(unit)) {
                Contents inside = contents(unit);
                all.items().addAll(inside.items());
                open.addAll(inside.units());
            }
        }
        return all;
    }

    boolean canPack(Contents goods, String unit) {
        return !within(goods).units().contains(unit) && members(goods).allMatch(one -> isIn(one, ""));
    }

    boolean canUnpack(Contents goods, String unit) {
        Contents inside = units.computeIfAbsent(unit, stored);
        return inside.items().containsAll(goods.items())
                && inside.units().containsAll(goods.units())
                && members(goods).allMatch(one -> isIn(one, unit));
    }

    void pack(Contents goods, String unit) {
        Contents inside = units.computeIfAbsent(unit, stored);
        inside.items().addAll(goods.items());
        inside.units().addAll(goods.units());
        members(goods).forEach(one -> around.put(one, unit));
    }

    void takeOut(Contents goods) {
        members(goods).forEach(one -> around.put(one, ""));
    }

    private static Stream<Object> members(Contents goods) {
        return Stream.concat(goods.items().stream(), goods.units().stream());
    }
}
