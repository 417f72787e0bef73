package com.jitrace.app.goods.outcome;

import java.util.List;

/**
 * An obstacle for a step with some goods.
 *
 * @param other a party's id, a unit, the day of expiry or the reason of a recall, for the message; or ""
 * @param remedy what to do with recalled goods, or ""
 */
public record MovementObstacle(MovementRefusalReason why, ItemRangeOrUnit goods, String other, String remedy) {
    public static MovementObstacle of(MovementRefusalReason why, ItemRangeOrUnit goods, String other) {
        return new MovementObstacle(why, goods, other, "");
    }

    public MovementObstacle about(String named) {
        return new MovementObstacle(why, goods, named, remedy);
    }

    /** Whether the next one is the same obstacle for the neighbouring items. */
    public boolean goesOnWith(MovementObstacle next) {
        return why == next.why
                && other.equals(next.other)
                && remedy.equals(next.remedy)
                && goods.isItems()
                && goods.ref().equals(next.goods.ref())
                && goods.last() + 1 == next.goods.first();
    }

    public MovementObstacle and(MovementObstacle next) {
        return new MovementObstacle(
                why, ItemRangeOrUnit.items(goods.ref(), goods.first(), next.goods.last()), other, remedy);
    }

    public static List<MovementRefusal> refusals(List<MovementObstacle> all) {
        return all.stream().map(MovementObstacle::refusal).toList();
    }

    public MovementRefusal refusal() {
        return new MovementRefusal(goods.toString(), why.code(), java.util.Optional.of(this));
    }
}
