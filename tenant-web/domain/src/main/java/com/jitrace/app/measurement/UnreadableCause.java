package com.jitrace.app.measurement;

/** Why a measured value cannot be read. Each has the text {@code measured.<name>}, with the value, the written unit and the wanted one. */
public enum UnreadableCause {
    NOT_A_NUMBER,
    /** A verdict such as OK stands where a number is needed. */
    VERDICT_FOR_NUMBER,
    /** Like 3.450, which can be 3.45 or 3450. */
    NUMBER_AMBIGUOUS,
    UNIT_UNKNOWN,
    UNIT_OF_OTHER_KIND,
    /** Like MV, which can be millivolts or megavolts. */
    UNIT_AMBIGUOUS,
    /** The header and the column of units name different ones. */
    UNITS_DISAGREE;

    public boolean isAboutUnit() {
        return this == UNIT_UNKNOWN || this == UNIT_OF_OTHER_KIND || this == UNIT_AMBIGUOUS || this == UNITS_DISAGREE;
    }
}
