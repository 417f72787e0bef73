package com.jitrace.app.supply.recall;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.OpenedItem;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.stream.Collectors;

/**
 * The items that a recall would cover, by their present state on the chain.
 *
 * @param items all items
 * @param notReleased of them: never released for sale
 * @param onTheWay of them: shipped and not received
 * @param builtIn of them: parts built into another item
 * @param cancelled of them: cancelled or destroyed
 * @param held unsold items by the party id of their holder
 * @param shipped the items on the way by their sender and addressee
 * @param sold sold or opened items by ISO 3166-2 region; "" where none was recorded
 */
public record RecallImpact(
        long items,
        long notReleased,
        long onTheWay,
        long builtIn,
        long cancelled,
        Map<String, Long> held,
        Map<Leg, Long> shipped,
        Map<String, Long> sold) {
    /** The party ids of a shipment's sender and addressee. */
    public record Leg(PartyId from, PartyId to) {}

    static final RecallImpact NOTHING = new RecallImpact(0, 0, 0, 0, 0, Map.of(), Map.of(), Map.of());

    public RecallImpact {
        held = Map.copyOf(held);
        shipped = Map.copyOf(shipped);
        sold = Map.copyOf(sold);
    }

    public long soldItems() {
        return sold.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The number of unsold items that a party holds. */
    public long heldItems() {
        return held.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The unsold items by the party that answers for them: their holder, also while they travel back to one of the brand's own parties. */
    public Map<String, Long> answeredFor(Collection<PartyId> brandParties) {
        Map<String, Long> items = new HashMap<>(held);
        shipped.forEach((leg, count) -> {
            if (brandParties.contains(leg.to())) {
                items.merge(leg.from().value(), count, Long::sum);
            }
        });
        return items;
    }

    /** The items on the way to partners, by addressee. */
    public Map<PartyId, Long> expectedByPartners(Collection<PartyId> brandParties) {
        return shipped.entrySet().stream()
                .filter(one -> !brandParties.contains(one.getKey().to()))
                .collect(Collectors.toMap(one -> one.getKey().to(), Map.Entry::getValue, Long::sum));
    }

    /** Counts items as sold that the chain still has in their seller's stock. */
    RecallImpact withSale(PartyId seller, String region, long count) {
        long moved = Math.min(count, held.getOrDefault(seller.value(), 0L));
        if (moved == 0) {
            return this;
        }
        Map<String, Long> left = plus(held, seller.value(), -moved);
        left.remove(seller.value(), 0L);
        return new RecallImpact(
                items, notReleased, onTheWay, builtIn, cancelled, left, shipped, plus(sold, region, moved));
    }

    /**
     * Adds the items of a run. An opened item is with a buyer, so it counts as sold.
     *
     * @param opened those of its batch, by their index
     */
    RecallImpact and(ItemStateRun run, NavigableMap<Integer, OpenedItem> opened) {
        long rest = run.span().count();
        RecallImpact all = this;
        if (run.state().status().equals(ItemState.RELEASED)) {
            for (OpenedItem item :
                    opened.subMap(run.first(), true, run.last(), true).values()) {
                all = all.and(run.state().soldIn(item.place()), 1);
                rest--;
            }
        }
        return rest > 0 ? all.and(run.state(), rest) : all;
    }

    private RecallImpact and(ItemState state, long count) {
        return switch (state.status()) {
            case ItemState.ISSUED ->
                new RecallImpact(items + count, notReleased + count, onTheWay, builtIn, cancelled, held, shipped, sold);
            case ItemState.SOLD ->
                new RecallImpact(
                        items + count,
                        notReleased,
                        onTheWay,
                        builtIn,
                        cancelled,
                        held,
                        shipped,
                        plus(sold, state.region(), count));
            case ItemState.RELEASED ->
                state.addressee().isEmpty()
                        ? new RecallImpact(
                                items + count,
                                notReleased,
                                onTheWay,
                                builtIn,
                                cancelled,
                                plus(held, state.custodian().value(), count),
                                shipped,
                                sold)
                        : new RecallImpact(
                                items + count,
                                notReleased,
                                onTheWay + count,
                                builtIn,
                                cancelled,
                                held,
                                plus(shipped, new Leg(state.custodian(), state.addressee()), count),
                                sold);
            case ItemState.CONSUMED ->
                new RecallImpact(items + count, notReleased, onTheWay, builtIn + count, cancelled, held, shipped, sold);
            default ->
                new RecallImpact(items + count, notReleased, onTheWay, builtIn, cancelled + count, held, shipped, sold);
        };
    }

    private static <K> Map<K, Long> plus(Map<K, Long> counts, K key, long count) {
        Map<K, Long> out = new HashMap<>(counts);
        out.merge(key, count, Long::sum);
        return out;
    }
}
