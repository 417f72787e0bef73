package com.jitrace.spi.packfile;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
