package com.jitrace.app.goods.outcome;

/**
 * An obstacle for a step with some goods.
 *
 * @param other a party's id, a unit or the reason of a recall, for the message; or ""
 * @param remedy what to do with recalled goods, or ""
 */
public record Hindrance(Obstacle why, NamedGoods goods, String other, String remedy) {
    public static Hindrance of(Obstacle why, NamedGoods goods, String other) {
        return new Hindrance(why, goods, other, "");
    }

    public Hindrance about(String named) {
        return new Hindrance(why, goods, named, remedy);
    }

    /** Whether the next one is the same obstacle for the neighbouring items. */
    public boolean goesOnWith(Hindrance next) {
        return why == next.why
                && other.equals(next.other)
                && remedy.equals(next.remedy)
                && goods.isItems()
                && goods.ref().equals(next.goods.ref())
                && goods.last() + 1 == next.goods.first();
    }

    public Hindrance and(Hindrance next) {
        return new Hindrance(why, NamedGoods.items(goods.ref(), goods.first(), next.goods.last()), other, remedy);
    }

    public Recorded.Trouble trouble() {
        return new Recorded.Trouble(goods.toString(), why.code(), java.util.Optional.of(this));
    }
}
