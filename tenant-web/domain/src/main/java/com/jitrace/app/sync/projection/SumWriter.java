package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.GoodsGroup;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.Run;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.hibernate.Session;

/** Collects how one block changes the sums of goods and sales, and writes each changed row once. */
final class SumWriter {
    private record SaleDay(long epochDay, GoodsGroup sold) {}

    /** What the block did to one group. */
    private static final class Flow {
        private int joined;
        private int left;
        private boolean arrived;
    }

    private final Map<GoodsGroup, Flow> flows = new LinkedHashMap<>();
    private final Map<SaleDay, Integer> sales = new LinkedHashMap<>();

    /** @param at when it happened, milliseconds since 1970, UTC */
    void changed(String ref, Run before, ItemState after, long at) {
        GoodsGroup from = GoodsGroup.of(ref, before.state());
        GoodsGroup to = GoodsGroup.of(ref, after);
        if (from.equals(to)) {
            return;
        }
        Flow source = flows.computeIfAbsent(from, group -> new Flow());
        source.left += before.count();
        source.arrived |= to.custodian().equals(from.addressee());
        flows.computeIfAbsent(to, group -> new Flow()).joined += before.count();
        long day = Duration.ofMillis(at).toDays();
        if (to.status().equals(ItemState.SOLD) && !from.status().equals(ItemState.SOLD)) {
            sales.merge(new SaleDay(day, to), before.count(), Integer::sum);
        } else if (from.status().equals(ItemState.SOLD) && to.status().equals(ItemState.RELEASED)) {
            sales.merge(new SaleDay(day, from), -before.count(), Integer::sum);
        }
    }

    /** Call it after the session was flushed. */
    void write(Session session, long blockTime) {
        flows.forEach((group, flow) -> {
            if (!group.status().isEmpty()) {
                write(session, group, flow, blockTime);
            }
        });
        sales.forEach((sale, items) -> Sql.of(
                        "INSERT INTO rm_sale (epoch_day, ref, custodian, place, product_id, items) VALUES (?, ?, ?, ?, ?, ?)"
                                + " ON DUPLICATE KEY UPDATE items = items + ?",
                        sale.epochDay(),
                        sale.sold().ref(),
                        sale.sold().custodian(),
                        sale.sold().place(),
                        product(sale.sold()),
                        items,
                        items)
                .execute(session));
    }

    private static void write(Session session, GoodsGroup group, Flow flow, long blockTime) {
        int more = flow.joined - flow.left;
        Sql.of(
                        "INSERT INTO rm_holding (ref, custodian, addressee, place, status, product_id, items, since)"
                                + " VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON DUPLICATE KEY UPDATE items = items + ?, since = GREATEST(since, ?)",
                        group.ref(),
                        group.custodian(),
                        group.addressee(),
                        group.place(),
                        group.status(),
                        product(group),
                        more,
                        blockTime,
                        more,
                        flow.joined > 0 ? blockTime : 0)
                .execute(session);
        if (flow.left > 0) {
            Sql.of("DELETE FROM rm_holding WHERE ? AND items <= 0", group.condition())
                    .execute(session);
        }
        if (group.isOnTheWay()) {
            ShipmentWriter shipments = new ShipmentWriter(session, group);
            shipments.open(flow.joined, blockTime);
            shipments.close(flow.left, flow.arrived ? blockTime : 0);
        }
    }

    private static Sql product(GoodsGroup group) {
        return Sql.of("COALESCE((SELECT b.product_id FROM rm_batch b WHERE b.ref = ?), '')", group.ref());
    }
}
