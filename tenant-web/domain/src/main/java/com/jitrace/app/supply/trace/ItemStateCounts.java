package com.jitrace.app.supply.trace;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemRunRepository;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.text.ItemNumberRange;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The states of a range of items, counted by group.
 *
 * @param all the largest group first
 */
public record ItemStateCounts(List<Standing> all) {
    /**
     * Items in equal states.
     *
     * @param custodian party id, or ""
     * @param addressee party id to which they are under way, or ""
     * @param place ISO 3166-2 region where they were sold, else where they were last received or released, or ""
     */
    public record Standing(String status, PartyId custodian, PartyId addressee, String place, long items) {}

    /** Most groups; of a range with more, the largest are shown. */
    private static final int GROUPS_MAX = 200;

    public ItemStateCounts {
        all = List.copyOf(all);
    }

    static ItemStateCounts of(ItemState state, long items) {
        return new ItemStateCounts(
                List.of(new Standing(state.status(), state.custodian(), state.addressee(), place(state), items)));
    }

    /** Where an item is; for a sold one, the region of the sale. */
    public static String place(ItemState state) {
        return state.status().equals(ItemState.SOLD) && !state.region().isEmpty() ? state.region() : state.place();
    }

    static ItemStateCounts read(ItemRunRepository itemRunRepository, ItemNumberRange items) {
        Map<Standing, Long> counted = new LinkedHashMap<>();
        long told = 0;
        for (Map.Entry<ItemState, Long> group :
                itemRunRepository.countByState(items.ref(), items.span()).entrySet()) {
            ItemState state = group.getKey();
            long count = group.getValue();
            counted.merge(
                    new Standing(state.status(), state.custodian(), state.addressee(), place(state), 0),
                    count,
                    Long::sum);
            told += count;
        }
        if (told < items.count()) {
            counted.merge(new Standing("", PartyId.NONE, PartyId.NONE, "", 0), items.count() - told, Long::sum);
        }
        return new ItemStateCounts(counted.entrySet().stream()
                .map(e -> new Standing(
                        e.getKey().status(),
                        e.getKey().custodian(),
                        e.getKey().addressee(),
                        e.getKey().place(),
                        e.getValue()))
                .sorted(Comparator.comparing(Standing::items)
                        .reversed()
                        .thenComparing(Standing::status)
                        .thenComparing(Standing::place))
                .limit(GROUPS_MAX)
                .toList());
    }

    /** The value that all groups have in common; "" when they differ. */
    public String common(Function<Standing, String> part) {
        List<String> values = all.stream().map(part).distinct().toList();
        return values.size() == 1 ? values.get(0) : "";
    }
}
