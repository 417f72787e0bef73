package com.jitrace.app.insight.search;

/**
 * Something that a search found.
 *
 * @param id what its page is opened with
 * @param detail helps to tell it from others, or ""
 * @param exact whether the text names this thing and nothing else
 */
public record SearchMatch(Kind kind, String id, String title, String detail, boolean exact) {
    /** In the order of a result. */
    public enum Kind {
        ITEM,
        /** An item whose code differs from the text by one typing error. */
        NEAR,
        UNIT,
        ORDER,
        DESPATCH,
        LOT,
        PRODUCT,
        PARTNER,
        REPORT
    }
}
