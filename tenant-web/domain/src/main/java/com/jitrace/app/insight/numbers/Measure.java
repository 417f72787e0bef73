package com.jitrace.app.insight.numbers;

/** What the book of stock and sales counts. docs/glossary.md defines each. */
public enum Measure {
    SHIPPED,
    /** Only in a partner's own row; in all other rows it is subtracted from {@link #SHIPPED}, so that no item counts twice. */
    PASSED_ON,
    RETURNED,
    SOLD,
    OPENED,
    IN_STOCK,
    ON_THE_WAY,
    LATE,
    CHECKS,
    CHECKED,
    DIVERTED,
    /** Of what was shipped and neither passed on nor returned. Values are in hundredths of the brand's currency. */
    SHIPPED_VALUE,
    SOLD_VALUE,
    DIVERTED_VALUE,
    /** The items that {@link #SHIPPED_VALUE} leaves out, because their product has no price. */
    SHIPPED_WITHOUT_PRICE
}
