package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.identifier.BatchRef;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Collects what is to be added to the sums of the channel map.
 *
 * <p>An item may be seen on several days, but must count once in a period. So it counts on the last of these days: each period that ends today has
 * that day if it has any.
 */
final class ChannelMapTotalChanges {
    /** Each sum is also kept for so many days together, so that a year is read from few rows. */
    static final int BLOCK_DAYS = 32;

    /** An item that was checked outside its partner's territory. */
    record Sighting(
            BatchRef ref,
            int itemIndex,
            int epochDay,
            boolean guessed,
            String holder,
            String place,
            String area,
            String origin,
            String originArea) {}

    /** The checks of a day at a place. */
    record Checks(int epochDay, String place, long checks, long guessed) {}

    /** @param day 0 unless each day is a group of its own */
    private record ItemInGroup(BatchRef ref, int item, ChannelMapTotalKind kind, String name, int day) {}

    private record Row(ChannelMapTotalKind kind, int days, int firstDay, String name) {}

    private record Amounts(long all, long named) {
        Amounts plus(Amounts more) {
            return new Amounts(all + more.all, named + more.named);
        }
    }

    private final Map<Row, Amounts> rows = new HashMap<>();

    /** @param sign 1 to add them, -1 to take them away */
    void count(Checks checks, int sign) {
        add(
                ChannelMapTotalKind.CHECKS,
                checks.epochDay(),
                checks.place(),
                new Amounts(sign * checks.checks(), sign * (checks.checks() - checks.guessed())));
    }

    /**
     * @param sightings all of their items
     * @param sign 1 to add them, -1 to take them away
     */
    void count(List<Sighting> sightings, int sign) {
        lastDays(sightings.stream()).forEach((item, day) -> add(item.kind(), day, item.name(), new Amounts(sign, 0)));
        lastDays(sightings.stream().filter(one -> !one.guessed()))
                .forEach((item, day) -> add(item.kind(), day, item.name(), new Amounts(0, sign)));
    }

    private static Map<ItemInGroup, Integer> lastDays(Stream<Sighting> sightings) {
        Map<ItemInGroup, Integer> last = new HashMap<>();
        sightings.forEach(one -> Map.of(
                        ChannelMapTotalKind.ALL,
                        "",
                        ChannelMapTotalKind.DAY,
                        "",
                        ChannelMapTotalKind.REGION,
                        one.place(),
                        ChannelMapTotalKind.AREA,
                        one.area(),
                        ChannelMapTotalKind.FLOW,
                        one.origin() + " " + one.place(),
                        ChannelMapTotalKind.AREA_FLOW,
                        one.originArea() + " " + one.area(),
                        ChannelMapTotalKind.HOLDER,
                        one.holder())
                .forEach((kind, name) -> last.merge(
                        new ItemInGroup(
                                one.ref(),
                                one.itemIndex(),
                                kind,
                                name,
                                kind == ChannelMapTotalKind.DAY ? one.epochDay() : 0),
                        one.epochDay(),
                        Math::max)));
        return last;
    }

    private void add(ChannelMapTotalKind kind, int day, String name, Amounts amounts) {
        rows.merge(new Row(kind, 1, day, name), amounts, Amounts::plus);
        rows.merge(new Row(kind, BLOCK_DAYS, day - Math.floorMod(day, BLOCK_DAYS), name), amounts, Amounts::plus);
    }

    /** In the order of the table's columns, without those that change nothing. */
    List<List<Object>> columns() {
        return rows.entrySet().stream()
                .filter(one -> !one.getValue().equals(new Amounts(0, 0)))
                .map(one -> List.<Object>of(
                        one.getKey().kind().name(),
                        one.getKey().days(),
                        one.getKey().firstDay(),
                        one.getKey().name(),
                        one.getValue().all(),
                        one.getValue().named()))
                .toList();
    }
}
