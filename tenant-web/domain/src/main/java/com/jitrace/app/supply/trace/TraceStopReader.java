package com.jitrace.app.supply.trace;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads what an organisation may see of many stops of a trace, each by its first item. Neighbouring stops of a batch are read together, so that a
 * page of 200 stops needs a few queries and not 600.
 */
@Dependent
class TraceStopReader {
    /** Stops of a batch with at most this many items between them are read together. */
    private static final int GAP_ITEMS_MAX = 4;

    /** What this organisation knows of one stop: its state, its maker ("" = unknown), the number of records about it, and their lot. */
    record Told(ItemState state, PartyId maker, int records, String lot) {}

    private final ReadModelQueries readModelQueries;
    private final PartRepository partRepository;

    @Inject
    TraceStopReader(ReadModelQueries readModelQueries, PartRepository partRepository) {
        this.readModelQueries = readModelQueries;
        this.partRepository = partRepository;
    }

    /** Returns the visible stops; those that this organisation may not see are left out. */
    Map<ItemNumberRange, Told> read(Collection<ItemNumberRange> stops) {
        Map<BatchRef, SortedSet<Integer>> firsts = new TreeMap<>();
        stops.forEach(stop ->
                firsts.computeIfAbsent(stop.ref(), ref -> new TreeSet<>()).add(stop.first()));
        Map<String, Told> byPlace = new HashMap<>();
        firsts.forEach((ref, indexes) -> sideBySide(indexes).forEach(some -> byPlace.putAll(read(ref, some))));
        Map<ItemNumberRange, Told> told = new HashMap<>();
        for (ItemNumberRange stop : stops) {
            Told one = byPlace.get(place(stop.ref(), stop.first()));
            if (one != null) {
                told.put(stop, one);
            }
        }
        return told;
    }

    private static String place(BatchRef ref, int index) {
        return ref + "/" + index;
    }

    private static List<List<Integer>> sideBySide(SortedSet<Integer> indexes) {
        List<List<Integer>> all = new ArrayList<>();
        int before = Integer.MIN_VALUE;
        for (int index : indexes) {
            if (all.isEmpty() || index - before > GAP_ITEMS_MAX) {
                all.add(new ArrayList<>());
            }
            all.get(all.size() - 1).add(index);
            before = index;
        }
        return all;
    }

    /** Returns the visible items by their {@link #place}. The indexes are in ascending order. */
    private Map<String, Told> read(BatchRef ref, List<Integer> indexes) {
        Map<String, Told> told = new HashMap<>();
        IndexSpan span = new IndexSpan(indexes.get(0), indexes.get(indexes.size() - 1));
        List<ItemStateRun> runs = readModelQueries.runs(ref, span.first(), span.last());
        List<ItemJourneyStep> makings = readModelQueries.makings(ref, span);
        List<StoredPartRecord> records = partRepository.records(ref, span.first(), span.last());
        for (int index : indexes) {
            runs.stream()
                    .filter(run -> run.span().contains(index))
                    .map(ItemStateRun::state)
                    .filter(state -> !state.status().isEmpty())
                    .findFirst()
                    .ifPresent(state -> told.put(
                            place(ref, index),
                            new Told(state, maker(makings, index), count(records, index), lot(records, index))));
        }
        return told;
    }

    private static PartyId maker(List<ItemJourneyStep> makings, int index) {
        return makings.stream()
                .filter(event -> event.first() <= index && index <= event.last())
                .min(Comparator.comparingLong(ItemJourneyStep::leafIndex))
                .map(ItemJourneyStep::author)
                .orElse(PartyId.NONE);
    }

    private static int count(List<StoredPartRecord> records, int index) {
        return (int) records.stream()
                .filter(record -> record.first() <= index && index <= record.last())
                .count();
    }

    private static String lot(List<StoredPartRecord> records, int index) {
        return records.stream()
                .filter(record -> record.first() <= index && index <= record.last())
                .map(StoredPartRecord::lot)
                .findFirst()
                .orElse("");
    }
}
