package com.jitrace.app.goods.custody;

import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemState;
import java.util.List;
import java.util.Map;

/**
 * What an organisation may see of one item.
 *
 * @param cities those of its steps that this organisation knows, by their commitment
 */
public record VisibleItem(
        ItemState state, List<ItemJourneyStep> journey, Map<String, String> cities, boolean recalled) {
    public VisibleItem {
        journey = List.copyOf(journey);
        cities = Map.copyOf(cities);
    }

    /** "" if it is not known. */
    public String cityOf(ItemJourneyStep step) {
        return cities.getOrDefault(step.opening(), "");
    }

    /** The city of the step that gave the item its place in this region, or "". */
    public String cityIn(String region) {
        boolean sold = state.status().equals(ItemState.SOLD);
        return journey.reversed().stream()
                .filter(step -> step.region().equals(region))
                .filter(step ->
                        !step.act().equals("observe") && (sold || !step.act().equals("sell")))
                .findFirst()
                .map(this::cityOf)
                .orElse("");
    }
}
