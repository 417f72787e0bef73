package com.jitrace.app.supply.recall;

import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import java.util.Map;
import java.util.TreeMap;

/**
 * The items that a recall would cover, by their present state on the chain.
 *
 * @param items all items
 * @param notReleased of them: never released for sale
 * @param onTheWay of them: shipped and not received
 * @param builtIn of them: parts built into another item
 * @param cancelled of them: cancelled or destroyed
 * @param held unsold items by the party id of their holder
 * @param addressed the items on the way by the party id of their addressee
 * @param sold sold items by ISO 3166-2 region; "" where none was recorded
 */
public record RecallImpact(
        long items,
        long notReleased,
        long onTheWay,
        long builtIn,
        long cancelled,
        Map<String, Long> held,
        Map<String, Long> addressed,
        Map<String, Long> sold) {
    static final RecallImpact NOTHING = new RecallImpact(0, 0, 0, 0, 0, Map.of(), Map.of(), Map.of());

    public RecallImpact {
        held = Map.copyOf(held);
        addressed = Map.copyOf(addressed);
        sold = Map.copyOf(sold);
    }

    public long soldItems() {
        return sold.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The number of unsold items that a party holds. */
    public long heldItems() {
        return held.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Adds the items {@code first} to {@code last} of a run. */
    RecallImpact and(ItemStateRun run, int first, int last) {
        long count = Math.min(run.last(), last) - Math.max(run.first(), first) + 1L;
        ItemState state = run.state();
        return switch (state.status()) {
            case ItemState.ISSUED ->
                new RecallImpact(
                        items + count, notReleased + count, onTheWay, builtIn, cancelled, held, addressed, sold);
            case ItemState.SOLD ->
                new RecallImpact(
                        items + count,
                        notReleased,
                        onTheWay,
                        builtIn,
                        cancelled,
                        held,
                        addressed,
                        plus(sold, state.region(), count));
            case ItemState.RELEASED ->
                state.addressee().isEmpty()
                        ? new RecallImpact(
                                items + count,
                                notReleased,
                                onTheWay,
                                builtIn,
                                cancelled,
                                plus(held, state.custodian(), count),
                                addressed,
                                sold)
                        : new RecallImpact(
                                items + count,
                                notReleased,
                                onTheWay + count,
                                builtIn,
                                cancelled,
                                held,
                                plus(addressed, state.addressee(), count),
                                sold);
            case ItemState.CONSUMED ->
                new RecallImpact(
                        items + count, notReleased, onTheWay, builtIn + count, cancelled, held, addressed, sold);
            default ->
                new RecallImpact(
                        items + count, notReleased, onTheWay, builtIn, cancelled + count, held, addressed, sold);
        };
    }

    private static Map<String, Long> plus(Map<String, Long> counts, String key, long count) {
        Map<String, Long> out = new TreeMap<>(counts);
        out.merge(key, count, Long::sum);
        return out;
    }
}
