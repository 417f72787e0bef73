package com.jitrace.app.goods.mark;

/** How a person names the goods for a mark. */
public record MarkTargetInput(Kind kind, String text) {
    /** The REST API uses the names. */
    public enum Kind {
        /** Codes, links, SSCCs or item numbers, one in each line. */
        CODES,
        /** The number or id of a despatch. */
        DESPATCH,
        BATCH,
        /** A GTIN; it includes the items that are issued later. */
        PRODUCT
    }

    public MarkTargetInput {
        text = text.strip();
    }
}
