package com.jitrace.app.supply.part;

import java.util.Optional;

/** How a part number is traced; the REST API uses the names. */
public enum TracingMode {
    /** Every piece has a code and a record of its own. */
    PIECE,
    /** Pieces of one production lot share a record. */
    LOT,
    /** Counted only: no code, no record. */
    NONE;

    public static Optional<TracingMode> named(String name) {
        for (TracingMode tracing : values()) {
            if (tracing.name().equals(name)) {
                return Optional.of(tracing);
            }
        }
        return Optional.empty();
    }
}
