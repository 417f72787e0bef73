package com.jitrace.spi.packfile;

import com.jitrace.spi.MeasuredValue;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** How a row compares its fact. */
public enum Operator {
    SET,
    EMPTY,
    IS,
    IS_NOT,
    BELOW,
    ABOVE,
    AT_LEAST,
    AT_MOST;

    /** As in the file. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<Operator> of(String id) {
        return Stream.of(values()).filter(one -> one.id().equals(id)).findFirst();
    }

    public boolean needsOperand() {
        return this != SET && this != EMPTY;
    }

    public boolean needsOrder() {
        return needsOperand() && this != IS && this != IS_NOT;
    }

    /** A fact can have several values, such as a dealer's markets: it "is" a value if one of them is. */
    boolean holds(FactType type, List<String> values, List<String> others) {
        if (!needsOperand()) {
            return values.isEmpty() == (this == EMPTY);
        } else if (values.isEmpty() || others.isEmpty()) {
            return false;
        } else if (type == FactType.NUMBER && !(isExact(values.getFirst()) && isExact(others.getFirst()))) {
            return holdsForBound(values.getFirst(), others);
        }
        for (String value : values) {
            for (String other : others) {
                if (matches(type.compare(value, other))) {
                    return this != IS_NOT;
                }
            }
        }
        return this == IS_NOT;
    }

    private static boolean isExact(String number) {
        return MeasuredValue.parse(number).map(MeasuredValue::isExact).orElse(true);
    }

    /** A row about a bound holds only if it does for each value that the bound allows. Two bounds are not compared. */
    private boolean holdsForBound(String value, List<String> others) {
        if (isExact(value)) {
            return mirrored().holdsForBound(others.getFirst(), List.of(value));
        }
        MeasuredValue bound = MeasuredValue.parse(value).orElseThrow();
        Predicate<String> holds = other -> isExact(other) && holds(bound, new BigDecimal(other));
        return this == IS_NOT
                ? others.stream().allMatch(holds)
                : others.stream().anyMatch(holds);
    }

    private boolean holds(MeasuredValue bound, BigDecimal other) {
        return switch (this) {
            case BELOW -> bound.isBelow(other);
            case ABOVE -> bound.isAbove(other);
            case AT_LEAST -> bound.isAtLeast(other);
            case AT_MOST -> bound.isAtMost(other);
            case IS_NOT -> bound.isBelow(other) || bound.isAbove(other);
            case SET, EMPTY, IS -> bound.isAtLeast(other) && bound.isAtMost(other);
        };
    }

    private Operator mirrored() {
        return switch (this) {
            case BELOW -> ABOVE;
            case ABOVE -> BELOW;
            case AT_LEAST -> AT_MOST;
            case AT_MOST -> AT_LEAST;
            case SET, EMPTY, IS, IS_NOT -> this;
        };
    }

    private boolean matches(int order) {
        return switch (this) {
            case BELOW -> order < 0;
            case ABOVE -> order > 0;
            case AT_LEAST -> order >= 0;
            case AT_MOST -> order <= 0;
            case SET, EMPTY, IS, IS_NOT -> order == 0;
        };
    }
}
