package com.jitrace.app.consumer.scananalysis;

/** What does not fit about a check of an item. */
public enum CheckConcern {
    NONE,
    /** The place is not in the territory of the partner that has the item. */
    OUTSIDE,
    /** A receiver has reported the item missing. */
    MISSING,
    NOT_RELEASED,
    /** The item is far from the brand's stock, and the brand records its shipments. */
    NOT_SHIPPED,
    /** The code is cancelled, or the item was destroyed or written off. */
    CANCELLED,
    /** The item is with a partner whose authorisations have all ended. */
    ENDED_PARTNER,
    /** The brand has marked the item as lost or stolen. */
    LOST,
    /** A partner sold the item. That fits anywhere, unless most of its sales turn up abroad. */
    SOLD
}
