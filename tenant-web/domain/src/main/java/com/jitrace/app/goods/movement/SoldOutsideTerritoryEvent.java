package com.jitrace.app.goods.movement;

import com.jitrace.app.organisation.event.DomainEvent;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * This organisation has recorded sales outside their sellers' territories. The event takes them to their brand.
 *
 * @param brand the id of its organisation
 * @param at milliseconds since 1970; it tells a sale from an equal one that was taken back
 */
public record SoldOutsideTerritoryEvent(String brand, long at, List<Sale> sales) implements DomainEvent {
    public static final String TYPE = PRIVATE + "sold-outside-territory";

    private static final int SALES_MAX = 100;

    /**
     * Neighbouring items.
     *
     * @param lotId or ""
     * @param caseId the unit that held them, or ""
     * @param seller its party
     * @param area the finest that is known of the sale's place
     * @param territory the seller's, sorted and not empty
     */
    public record Sale(
            String ref,
            int firstIndex,
            int lastIndex,
            String lotId,
            String caseId,
            String seller,
            String area,
            List<String> territory) {}

    /** As few events as the sales of these steps need. */
    static List<SoldOutsideTerritoryEvent> of(List<PlannedStep> steps) {
        long at = steps.stream().mapToLong(one -> one.at).max().orElse(0);
        List<SoldOutsideTerritoryEvent> events = new ArrayList<>();
        IndependentStepGroup.grouped(
                        steps.stream().flatMap(one -> one.soldOutside.stream()).toList(), Map.Entry::getKey)
                .forEach((brand, all) -> {
                    for (int from = 0; from < all.size(); from += SALES_MAX) {
                        events.add(new SoldOutsideTerritoryEvent(
                                brand.value(),
                                at,
                                all.stream()
                                        .skip(from)
                                        .limit(SALES_MAX)
                                        .map(Map.Entry::getValue)
                                        .toList()));
                    }
                });
        return events;
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return Hash.over((at + " " + sales).getBytes(StandardCharsets.UTF_8)).hex();
    }
}
