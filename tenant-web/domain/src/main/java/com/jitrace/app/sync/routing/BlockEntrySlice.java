package com.jitrace.app.sync.routing;

import com.jitrace.chain.gateway.CertifiedBlock;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Entries of one certified block, in their order.
 *
 * @param packingLists of the units that these entries ship to the reader, by the entry's index in the log
 */
public record BlockEntrySlice(
        long height, long time, List<EntryPosition> entries, Map<Long, ShippedUnitSnapshot> packingLists) {
    public static BlockEntrySlice whole(CertifiedBlock block) {
        List<EntryPosition> entries = block.batches().stream()
                .flatMap(batch -> IntStream.range(0, batch.statements().size())
                        .mapToObj(place -> new EntryPosition(block.height(), block.time(), batch, place)))
                .toList();
        return new BlockEntrySlice(block.height(), block.time(), entries, Map.of());
    }
}
