package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.app.sync.readmodel.GoodsSumKey;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects how one block changes the sums of goods, and writes each changed row once. */
final class GoodsSumProjector {
    /** What the block did to one group. */
    private static final class Flow {
        private int joined;
        private int left;
        private int opened;
        private boolean arrived;
    }

    private final Map<GoodsSumKey, Flow> flows = new LinkedHashMap<>();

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

    /** @param opened how many of the items are opened */
    void changed(BatchRef ref, ItemStateRun before, ItemState after, int opened) {
        GoodsSumKey from = GoodsSumKey.of(ref, before.state());
        GoodsSumKey to = GoodsSumKey.of(ref, after);
        if (from.equals(to)) {
            return;
        }
        Flow source = flows.computeIfAbsent(from, group -> new Flow());
        source.left += before.count();
        source.arrived |=
                to.custodian().equals(from.addressee()) && !to.status().equals(ItemState.SOLD);
        source.opened -= opened;
        Flow target = flows.computeIfAbsent(to, group -> new Flow());
        target.joined += before.count();
        target.opened += opened;
    }

    /** @param items 1 for an item that was opened, -1 if that is taken back */
    void opened(BatchRef ref, ItemState state, int items) {
        flows.computeIfAbsent(GoodsSumKey.of(ref, state), group -> new Flow()).opened += items;
    }

    /** Call it after the session was flushed. */
    void write(long blockTime, GoodsFlowProjector book) {
        flows.keySet().removeIf(group -> group.status().isEmpty());
        Map<BatchRef, ProductId> products = batchLotAndProductQueries.productsByRef(
                Stream.concat(flows.keySet().stream().map(GoodsSumKey::ref), book.refs().stream())
                        .collect(Collectors.toSet()));
        writeHoldings(products, blockTime);
        book.write(products);
        flows.forEach((group, flow) -> {
            if (group.isOnTheWay()) {

                shipmentRepository.open(group, flow.joined, blockTime);
                shipmentRepository.close(group, flow.left, flow.arrived ? blockTime : 0);
            }
        });
    }

    private void writeHoldings(Map<BatchRef, ProductId> products, long blockTime) {
        List<List<?>> rows = new ArrayList<>();

        List<GoodsSumKey> emptied = new ArrayList<>();
        flows.forEach((group, flow) -> {
            rows.add(List.of(
                    group.ref().value(),
                    group.custodian().value(),
                    group.addressee().value(),
                    group.place(),
                    group.status(),
                    products.getOrDefault(group.ref(), ProductId.NONE).value(),
                    flow.joined - flow.left,
                    flow.opened,
                    flow.joined > 0 ? blockTime : 0));
            if (flow.left > 0) {
                emptied.add(group);
            }
        });
        projectionRepository.addHoldings(rows);
        projectionRepository.deleteEmptyHoldings(emptied);
    }
}
