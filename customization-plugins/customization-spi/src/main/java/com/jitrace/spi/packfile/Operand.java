package com.jitrace.spi.packfile;

import java.util.List;

/** What a fact is compared with. */
public sealed interface Operand {
    Operand NONE = new Constants(List.of());

    /** Canonical texts; several mean "one of". */
    record Constants(List<String> values) implements Operand {
        public Constants {
            values = List.copyOf(values);
        }
    }

    record OfFact(String fact) implements Operand {}

    static Operand of(String value) {
        return new Constants(List.of(value));
    }
}
