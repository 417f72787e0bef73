package com.jitrace.app.goods.mark;

import java.util.List;
import java.util.stream.Stream;

/** What the brand has said about goods. The REST API uses the names. */
public enum GoodsMarkKind {
    /** No mark; setting it says that lost goods were found. */
    NONE,
    LOST,
    STOLEN,
    /** A tester, sample or display piece, which many people scan. */
    TESTER;

    public boolean stopsGoods() {
        return switch (this) {
            case LOST, STOLEN -> true;
            case NONE, TESTER -> false;
        };
    }

    /** The names of the marks that stop goods, as they are stored. */
    public static List<String> stoppingNames() {
        return Stream.of(values())
                .filter(GoodsMarkKind::stopsGoods)
                .map(GoodsMarkKind::name)
                .toList();
    }
}
