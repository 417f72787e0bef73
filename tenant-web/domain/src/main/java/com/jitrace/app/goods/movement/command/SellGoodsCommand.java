package com.jitrace.app.goods.movement.command;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Optional;

/**
 * Sells items, or all in a unit, to consumers, who see the city and the region.
 *
 * @param at the time of an earlier sale, in milliseconds since 1970
 */
public record SellGoodsCommand(GoodsSelection goods, PlaceInput where, Optional<Long> at) implements MovementCommand {
    public SellGoodsCommand(GoodsSelection goods, PlaceInput where) {
        this(goods, where, Optional.empty());
    }

    /** A sale of which only the day at its place is known, or not even that. */
    public static SellGoodsCommand on(Optional<LocalDate> day, GoodsSelection goods, PlaceInput where, long now) {
        return new SellGoodsCommand(
                goods,
                where,
                day.filter(one -> !one.equals(TimeZones.day(now, where.region())))
                        .map(one -> noon(one, where)));
    }

    private static long noon(LocalDate day, PlaceInput where) {
        return day.atTime(LocalTime.NOON)
                .atZone(TimeZones.of(where.region()))
                .toInstant()
                .toEpochMilli();
    }
}
