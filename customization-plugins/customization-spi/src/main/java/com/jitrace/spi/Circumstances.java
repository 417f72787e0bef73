package com.jitrace.spi;

import java.util.Set;

/**
 * What a pack of edition 3 learns beside the step and the item.
 *
 * @param markets ISO 3166-1: the country of a sale, or those in the authorisations of a shipment's addressee. A worldwide one gives none.
 * @param files the kinds of the files that the brand holds for the item, its lot or its heat
 */
public record Circumstances(Checkpoint checkpoint, Set<String> markets, Set<String> files) {
    public static final Circumstances NONE = new Circumstances(Checkpoint.NONE, Set.of(), Set.of());

    /** Who asks. Later versions may add values. */
    public enum Checkpoint {
        NONE,
        /** A receiving gate, about the step "receive". */
        GATE,
        /** The last check of a built item, about the step "release". */
        FINAL_CHECK
    }

    public Circumstances {
        markets = Set.copyOf(markets);
        files = Set.copyOf(files);
    }
}
