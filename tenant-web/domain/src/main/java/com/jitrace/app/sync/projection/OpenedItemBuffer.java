package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.sync.readmodel.OpenedItem;
import com.jitrace.app.text.IndexSpan;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The opened items that one block works on. Each is read once, and written at the block's end if it has changed. */
final class OpenedItemBuffer {
    private static final int CHUNK_ITEMS = 256;

    private static final class Batch {
        private final NavigableMap<Integer, OpenedItem> items = new TreeMap<>();
        private final BitSet loadedChunks = new BitSet();
    }

    private final ProjectionRepository projectionRepository;
    private final Map<BatchRef, Batch> batches = new HashMap<>();
    private final Set<OpenedItem> stored = new HashSet<>();
    private Optional<Boolean> anyStored = Optional.empty();

    OpenedItemBuffer(ProjectionRepository projectionRepository) {
        this.projectionRepository = projectionRepository;
    }

    List<OpenedItem> within(BatchRef ref, IndexSpan span) {
        return List.copyOf(
                loaded(ref, span).subMap(span.first(), true, span.last(), true).values());
    }

    Optional<OpenedItem> find(BatchRef ref, int index) {
        return within(ref, new IndexSpan(index, index)).stream().findFirst();
    }

    void put(OpenedItem item) {
        around(item).put(item.itemIndex(), item);
    }

    void remove(OpenedItem item) {
        around(item).remove(item.itemIndex());
    }

    void write() {
        Set<OpenedItem> present = batches.values().stream()
                .flatMap(batch -> batch.items.values().stream())
                .collect(Collectors.toSet());
        projectionRepository.deleteOpened(
                stored.stream().filter(item -> !present.contains(item)).toList());
        projectionRepository.insertOpened(
                present.stream().filter(item -> !stored.contains(item)).toList());
    }

    private NavigableMap<Integer, OpenedItem> around(OpenedItem item) {
        return loaded(item.ref(), new IndexSpan(item.itemIndex(), item.itemIndex()));
    }

    /** Most organisations have no opened items, which takes one query for the whole block. */
    private NavigableMap<Integer, OpenedItem> loaded(BatchRef ref, IndexSpan span) {
        Batch batch = batches.computeIfAbsent(ref, unknown -> new Batch());
        if (anyStored.isEmpty()) {
            anyStored = Optional.of(projectionRepository.hasOpened());
        }
        int first = batch.loadedChunks.nextClearBit(span.first() / CHUNK_ITEMS);
        int end = span.last() / CHUNK_ITEMS + 1;
        if (anyStored.get() && first < end) {
            for (OpenedItem item : projectionRepository.opened(ref, first * CHUNK_ITEMS, end * CHUNK_ITEMS - 1)) {
                if (stored.add(item)) {
                    batch.items.put(item.itemIndex(), item);
                }
            }
            batch.loadedChunks.set(first, end);
        }
        return batch.items;
    }
}
