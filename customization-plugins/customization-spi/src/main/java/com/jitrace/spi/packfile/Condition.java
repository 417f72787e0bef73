package com.jitrace.spi.packfile;

import java.util.stream.Stream;

/** One row of a rule. A comparison with a missing value is false. */
public record Condition(String fact, Operator operator, Operand operand) {
    Stream<String> facts() {
        return operand instanceof Operand.OfFact(String other) ? Stream.of(fact, other) : Stream.of(fact);
    }
}
