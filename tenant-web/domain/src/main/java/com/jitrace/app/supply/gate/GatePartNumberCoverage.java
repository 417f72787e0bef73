package com.jitrace.app.supply.gate;

import com.jitrace.app.identifier.ProductId;
import java.util.Set;

/**
 * The part numbers for which gates are responsible.
 *
 * @param products part numbers (product ids) that this gate expects
 * @param elsewhere part numbers that only other gates of the organisation expect
 */
public record GatePartNumberCoverage(Set<ProductId> products, Set<ProductId> elsewhere) {
    public GatePartNumberCoverage {
        products = Set.copyOf(products);
        elsewhere = Set.copyOf(elsewhere);
    }
}
