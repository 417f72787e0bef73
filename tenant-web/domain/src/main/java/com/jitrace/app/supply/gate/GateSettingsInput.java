package com.jitrace.app.supply.gate;

import com.jitrace.app.identifier.ProductId;
import java.util.Set;

/**
 * The settings of a gate.
 *
 * @param name up to 80 characters
 * @param region ISO 3166-2
 * @param site up to 80 characters
 * @param products part numbers that it expects, by product id
 */
public record GateSettingsInput(
        String name, String region, String site, Set<ProductId> products, SamplingPlan sampling) {
    public static final int TEXT_CHARACTERS_MAX = 80;
    public static final int PRODUCTS_MAX = 1_000;

    public GateSettingsInput {
        name = name.trim();
        site = site.trim();
        products = Set.copyOf(products);
    }
}
