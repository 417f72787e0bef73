package com.jitrace.app.sync.journey;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelCursor;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The steps of {@link #ITEMS} neighbouring items of a batch.
 *
 * @param shared the steps of many items, oldest first
 * @param apart the items that have further steps, counted from the first one; never changed
 * @param states by the steps that lead to them
 */
record ItemJourneyStorageChunk(
        int first, List<ItemJourneyStep> shared, BitSet apart, Map<List<ItemJourneyStep.Id>, ItemState> states) {
    static final int ITEMS = 16_384;

    private static final int SHARED_STEPS_MAX = 512;
    private static final int SHORT_STEPS_MAX = 8_192;

    /** An estimate, with the states that begin or end at it. */
    private static final int BYTES_PER_STEP = 2_500;

    /** If it has too many steps, all its items are apart. */
    static ItemJourneyStorageChunk read(ItemEventRepository rows, BatchRef ref, int number) {
        IndexSpan items = new IndexSpan(number * ITEMS, (number + 1) * ITEMS - 1);
        List<ItemJourneyStep> shared = rows.longSteps(ref, items, SHARED_STEPS_MAX);
        List<IndexSpan> apart = rows.shortSteps(ref, items, SHORT_STEPS_MAX);
        boolean crowded = shared.size() == SHARED_STEPS_MAX || apart.size() == SHORT_STEPS_MAX;
        return new ItemJourneyStorageChunk(
                        items.first(), crowded ? List.of() : shared, new BitSet(), new ConcurrentHashMap<>())
                .without(crowded ? List.of(items) : apart);
    }

    /** The same page, with these items apart. */
    ItemJourneyStorageChunk without(List<IndexSpan> items) {
        BitSet more = (BitSet) apart.clone();
        items.forEach(span -> more.set(
                Math.clamp((long) span.first() - first, 0, ITEMS), Math.clamp(span.last() + 1L - first, 0, ITEMS)));
        return new ItemJourneyStorageChunk(first, shared, more, states);
    }

    Optional<JourneyCache.ItemAtCursor> find(int index, ReadModelCursor cursor) {
        if (apart.get(index - first)) {
            return Optional.empty();
        }
        List<ItemJourneyStep> steps = shared.stream()
                .filter(step -> step.first() <= index && index <= step.last() && step.height() <= cursor.height())
                .toList();
        return Optional.ofNullable(states.get(ids(steps)))
                .map(state -> new JourneyCache.ItemAtCursor(new ReadModelQueries.StateAtCursor(state, cursor), steps));
    }

    /** A brand sees each step of its items, so equal steps lead to equal states. */
    void learn(int index, JourneyCache.ItemAtCursor item) {
        if (!apart.get(index - first)) {
            states.put(ids(item.steps()), item.current().state());
        }
    }

    int bytes() {
        return ITEMS / Byte.SIZE + (shared.size() + 1) * BYTES_PER_STEP;
    }

    private static List<ItemJourneyStep.Id> ids(List<ItemJourneyStep> steps) {
        return steps.stream().map(ItemJourneyStep::id).toList();
    }
}
