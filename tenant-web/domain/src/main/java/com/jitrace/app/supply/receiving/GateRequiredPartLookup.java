package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.recording.GateRequiredParts;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.Identifier;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.gate.GatePartNumberRepository;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;

/** Tells the recording of movements which parts can be received only at a gate. */
@ApplicationScoped
class GateRequiredPartLookup implements GateRequiredParts {

    private final GatePartNumberRepository gatePartNumberRepository;
    private final GatePartStateRepository gatePartStateRepository;

    @Inject
    GateRequiredPartLookup(
            GatePartNumberRepository gatePartNumberRepository, GatePartStateRepository gatePartStateRepository) {
        this.gatePartNumberRepository = gatePartNumberRepository;
        this.gatePartStateRepository = gatePartStateRepository;
    }

    @Override
    public boolean hasOpenGate(Collection<ProductId> products) {
        return !products.isEmpty() && gatePartNumberRepository.hasOpenGateFor(Identifier.values(products));
    }

    @Override
    public List<ItemReference> failedAmong(BatchItems items) {
        List<IndexRanges.Range> ranges = items.ranges().ranges();
        return gatePartStateRepository
                .failedBetween(
                        new BatchRef(items.batch()),
                        ranges.getFirst().first(),
                        items.ranges().last())
                .stream()
                .filter(index -> ranges.stream().anyMatch(range -> range.first() <= index && index <= range.last()))
                .map(index -> new ItemReference(items.batch(), index))
                .toList();
    }
}
