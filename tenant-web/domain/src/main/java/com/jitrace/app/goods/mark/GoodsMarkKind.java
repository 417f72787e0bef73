package com.jitrace.app.goods.mark;

/** What the brand has said about goods. The REST API uses the names. */
public enum GoodsMarkKind {
    /** No mark; setting it says that lost goods were found. */
    NONE,
    LOST,
    STOLEN,
    /** A tester, sample or display piece, which many people scan. */
    TESTER;

    public boolean isLoss() {
        return this == LOST || this == STOLEN;
    }
}
