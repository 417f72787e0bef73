package com.jitrace.spi.packfile;

import com.jitrace.spi.ValueType;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** The values of a fact, and how they are compared. */
public enum FactType {
    /** Compared without regard to case. */
    TEXT,
    NUMBER,
    DAY,
    YES_NO,
    CHOICE,
    /** ISO 3166-1. */
    COUNTRY,
    /** ISO 3166-2. */
    REGION,
    /** Compared without its leading zeros. */
    GTIN,
    /** A file or a step, which is there or not. */
    PRESENCE;

    private static final Pattern DECIMAL = Pattern.compile("-?[0-9]{1,18}(\\.[0-9]{1,9})?");
    private static final Set<String> COUNTRIES = Set.of(Locale.getISOCountries());

    static FactType of(ValueType type) {
        return switch (type) {
            case ValueType.Text text -> TEXT;
            case ValueType.WholeNumber number -> NUMBER;
            case ValueType.Decimal number -> NUMBER;
            case ValueType.Day day -> DAY;
            case ValueType.YesNo truth -> YES_NO;
            case ValueType.Choice choice -> CHOICE;
        };
    }

    public boolean allows(Operator operator) {
        return operator.needsOrder() ? this == NUMBER || this == DAY : this != PRESENCE || !operator.needsOperand();
    }

    /** Whether a fact of this type can be compared with one of the other. A text can also hold a typed country or region. */
    public boolean comparesWith(FactType other) {
        return this == other || (this == TEXT && (other == COUNTRY || other == REGION));
    }

    /** Whether the text has the form of such a value. */
    boolean isValue(String text) {
        return switch (this) {
            case TEXT, CHOICE ->
                !text.isEmpty() && FieldDefinition.ANY_TEXT.check("", text).isEmpty();
            case NUMBER -> DECIMAL.matcher(text).matches();
            case DAY -> FieldDefinition.ANY_DAY.check("", text).isEmpty();
            case YES_NO -> text.equals("yes") || text.equals("no");
            case COUNTRY -> COUNTRIES.contains(text) || text.equals("XK");
            case REGION -> text.matches("[A-Z]{2}-[A-Z0-9]{1,3}");
            case GTIN -> text.matches("[0-9]{8}|[0-9]{12,14}");
            case PRESENCE -> false;
        };
    }

    int compare(String one, String other) {
        return switch (this) {
            case NUMBER, GTIN -> new BigDecimal(one).compareTo(new BigDecimal(other));
            case TEXT -> one.compareToIgnoreCase(other);
            case DAY, YES_NO, CHOICE, COUNTRY, REGION, PRESENCE -> one.compareTo(other);
        };
    }
}
