package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.GoodsGroup;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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
        flows.keySet().removeIf(group -> group.status().isEmpty());
        Map<String, String> products = CertifiedBatch.productsByRef(
                session, flows.keySet().stream().map(GoodsGroup::ref).collect(Collectors.toSet()));
        writeHoldings(session, products, blockTime);
        writeSales(session, products);
        flows.forEach((group, flow) -> {
            if (group.isOnTheWay()) {
                ShipmentRepository shipments = new ShipmentRepository(session, group);
                shipments.open(flow.joined, blockTime);
                shipments.close(flow.left, flow.arrived ? blockTime : 0);
            }
        });
    }

    private void writeHoldings(Session session, Map<String, String> products, long blockTime) {
        List<List<?>> rows = new ArrayList<>();
        List<Sql> emptied = new ArrayList<>();
        flows.forEach((group, flow) -> {
            rows.add(List.of(
                    group.ref(),
                    group.custodian(),
                    group.addressee(),
                    group.place(),
                    group.status(),
                    products.getOrDefault(group.ref(), ""),
                    flow.joined - flow.left,
                    flow.joined > 0 ? blockTime : 0));
            if (flow.left > 0) {
                emptied.add(Sql.of("? AND items <= 0", group.condition()));
            }
        });
        Sql.insert(
                session,
                "INSERT INTO rm_holding (ref, custodian, addressee, place, status, product_id, items, since)",
                rows,
                " ON DUPLICATE KEY UPDATE items = items + VALUES(items), since = GREATEST(since, VALUES(since))");
        Sql.delete(session, "rm_holding", emptied);
    }

    private void writeSales(Session session, Map<String, String> products) {
        List<List<?>> rows = new ArrayList<>();
        sales.forEach((sale, items) -> rows.add(List.of(
                sale.epochDay(),
                sale.sold().ref(),
                sale.sold().custodian(),
                sale.sold().place(),
                products.getOrDefault(sale.sold().ref(), ""),
                items)));
        Sql.insert(
                session,
                "INSERT INTO rm_sale (epoch_day, ref, custodian, place, product_id, items)",
                rows,
                " ON DUPLICATE KEY UPDATE items = items + VALUES(items)");
    }
}
