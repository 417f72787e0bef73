package com.jitrace.app.sync.projection;

import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.app.sync.readmodel.GoodsSumKey;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Collects how one block changes the sums of goods and sales, and writes each changed row once. */
final class GoodsSumProjector {
    private record SaleDay(long epochDay, GoodsSumKey sold) {}

    /** What the block did to one group. */
    private static final class Flow {
        private int joined;
        private int left;
        private boolean arrived;
    }

    private final Map<GoodsSumKey, Flow> flows = new LinkedHashMap<>();
    private final Map<SaleDay, Integer> sales = new LinkedHashMap<>();

    private final ProjectionRepository projectionRepository;
    private final ShipmentRepository shipmentRepository;
    private final BatchLotAndProductQueries batchLotAndProductQueries;

    GoodsSumProjector(
            ProjectionRepository projectionRepository,
            ShipmentRepository shipmentRepository,
            BatchLotAndProductQueries batchLotAndProductQueries) {
        this.projectionRepository = projectionRepository;
        this.shipmentRepository = shipmentRepository;
        this.batchLotAndProductQueries = batchLotAndProductQueries;
    }

    /** @param at when it happened, milliseconds since 1970, UTC */
    void changed(String ref, ItemStateRun before, ItemState after, long at) {
        GoodsSumKey from = GoodsSumKey.of(ref, before.state());
        GoodsSumKey to = GoodsSumKey.of(ref, after);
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
    void write(long blockTime) {
        flows.keySet().removeIf(group -> group.status().isEmpty());
        Map<String, String> products = batchLotAndProductQueries.productsByRef(
                flows.keySet().stream().map(GoodsSumKey::ref).collect(Collectors.toSet()));
        writeHoldings(products, blockTime);
        writeSales(products);
        flows.forEach((group, flow) -> {
            if (group.isOnTheWay()) {

                shipmentRepository.open(group, flow.joined, blockTime);
                shipmentRepository.close(group, flow.left, flow.arrived ? blockTime : 0);
            }
        });
    }

    private void writeHoldings(Map<String, String> products, long blockTime) {
        List<List<?>> rows = new ArrayList<>();

        List<GoodsSumKey> emptied = new ArrayList<>();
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
                emptied.add(group);
            }
        });
        projectionRepository.addHoldings(rows);
        projectionRepository.deleteEmptyHoldings(emptied);
    }

    private void writeSales(Map<String, String> products) {
        List<List<?>> rows = new ArrayList<>();
        sales.forEach((sale, items) -> rows.add(List.of(
                sale.epochDay(),
                sale.sold().ref(),
                sale.sold().custodian(),
                sale.sold().place(),
                products.getOrDefault(sale.sold().ref(), ""),
                items)));
        projectionRepository.addSales(rows);
    }
}
