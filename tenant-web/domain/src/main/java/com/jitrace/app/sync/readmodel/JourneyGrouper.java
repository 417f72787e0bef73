package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Divides items into neighbours that have the same journey, with few queries for many items. Corrections and what they took back are left out. */
@Dependent
public class JourneyGrouper {
    private static final int SPANS_PER_QUERY_MAX = 200;

    /**
     * @param run the items, with the present state of the first
     * @param events oldest first
     */
    public record SharedJourney(ItemStateRun run, List<ItemJourneyStep> events) {}

    private final ItemEventRepository itemEventRepository;
    private final ItemHistoryQueries itemHistoryQueries;
    private final ItemRunTableRepository itemRunTableRepository;

    @Inject
    JourneyGrouper(
            ItemEventRepository itemEventRepository,
            ItemHistoryQueries itemHistoryQueries,
            ItemRunTableRepository itemRunTableRepository) {
        this.itemEventRepository = itemEventRepository;
        this.itemHistoryQueries = itemHistoryQueries;
        this.itemRunTableRepository = itemRunTableRepository;
    }

    /**
     * @param spans ascending and disjoint
     * @param cuts further indices at which a group must begin
     */
    public List<SharedJourney> of(BatchRef ref, List<IndexSpan> spans, Set<Integer> cuts) {
        return read(ref, spans, cuts, Long.MAX_VALUE);
    }

    /** The items of a step with their journeys up to and including it; without those for which it was corrected. */
    public List<SharedJourney> upTo(ItemJourneyStep step, Set<Integer> cuts) {
        long lastCorrection = itemHistoryQueries.lastCorrection(step);
        return read(
                        step.ref(),
                        List.of(new IndexSpan(step.first(), step.last())),
                        cuts,
                        Math.max(step.leafIndex(), lastCorrection))
                .stream()
                .flatMap(journey -> endingWith(step, journey))
                .toList();
    }

    /** The same for many steps of one batch, with few queries. It reads their items' later steps too, so give it steps of few items. */
    public Map<ItemJourneyStep.Id, List<SharedJourney>> upTo(List<ItemJourneyStep> steps, Set<Integer> cuts) {
        BitSet items = new BitSet();
        steps.forEach(step -> items.set(step.first(), step.last() + 1));
        List<IndexSpan> spans = new ArrayList<>();
        for (int first = items.nextSetBit(0);
                first >= 0;
                first = items.nextSetBit(spans.getLast().last() + 1)) {
            spans.add(new IndexSpan(first, items.nextClearBit(first) - 1));
        }
        NavigableMap<Integer, SharedJourney> journeys = new TreeMap<>();
        of(steps.getFirst().ref(), spans, cuts)
                .forEach(journey -> journeys.put(journey.run().first(), journey));
        return steps.stream()
                .collect(Collectors.toMap(
                        ItemJourneyStep::id,
                        step -> journeys.subMap(step.first(), step.last() + 1).values().stream()
                                .flatMap(journey -> endingWith(step, journey))
                                .toList()));
    }

    /** Empty if the step was corrected for these items. */
    private static Stream<SharedJourney> endingWith(ItemJourneyStep step, SharedJourney whole) {
        return Stream.of(whole)
                .map(journey -> new SharedJourney(
                        journey.run(),
                        journey.events().stream()
                                .filter(event -> event.leafIndex() <= step.leafIndex())
                                .toList()))
                .filter(journey -> !journey.events().isEmpty()
                        && journey.events().getLast().id().equals(step.id()));
    }

    private List<SharedJourney> read(BatchRef ref, List<IndexSpan> spans, Set<Integer> cuts, long leafMax) {
        List<SharedJourney> all = new ArrayList<>();
        for (int from = 0; from < spans.size(); from += SPANS_PER_QUERY_MAX) {
            List<IndexSpan> some = spans.subList(from, Math.min(spans.size(), from + SPANS_PER_QUERY_MAX));
            all.addAll(divide(ref, some, cuts, itemEventRepository.near(ref, some, leafMax)));
        }
        return all;
    }

    private List<SharedJourney> divide(
            BatchRef ref, List<IndexSpan> spans, Set<Integer> cuts, List<ItemJourneyStep> events) {
        NavigableSet<Integer> starts = new TreeSet<>(cuts);
        events.forEach(event -> starts.addAll(List.of(event.first(), event.last() + 1)));
        spans.forEach(span -> starts.addAll(List.of(span.first(), span.last() + 1)));
        NavigableMap<Integer, List<ItemJourneyStep>> journeys = new TreeMap<>();
        spans.forEach(span ->
                starts.subSet(span.first(), span.last() + 1).forEach(start -> journeys.put(start, new ArrayList<>())));
        events.forEach(event ->
                journeys.subMap(event.first(), event.last() + 1).values().forEach(journey -> journey.add(event)));
        NavigableMap<Integer, ItemStateRun> runs = new TreeMap<>();
        itemRunTableRepository
                .read(
                        ItemRunTable.READ_MODEL,
                        ref,
                        journeys.keySet().stream()
                                .map(start -> new IndexSpan(start, start))
                                .toList())
                .forEach(run -> runs.put(run.first(), run));
        List<SharedJourney> all = new ArrayList<>();
        journeys.forEach((start, journey) -> {
            ItemState state = Optional.ofNullable(runs.floorEntry(start))
                    .map(Map.Entry::getValue)
                    .filter(run -> run.last() >= start)
                    .map(ItemStateRun::state)
                    .orElse(ItemState.UNTOLD);
            all.add(new SharedJourney(
                    new ItemStateRun(start, Objects.requireNonNull(starts.higher(start)) - 1, state),
                    uncorrected(journey)));
        });
        return all;
    }

    /** A correction takes effect only for items whose history ends with its author's entry. */
    private static List<ItemJourneyStep> uncorrected(List<ItemJourneyStep> journey) {
        List<ItemJourneyStep> kept = new ArrayList<>();
        for (int i = 0; i < journey.size(); i++) {
            ItemJourneyStep event = journey.get(i);
            boolean takenBack = i + 1 < journey.size()
                    && ItemJourneyStep.CORRECTABLE_ACTS.contains(event.act())
                    && journey.get(i + 1).act().equals("correct")
                    && journey.get(i + 1).author().equals(event.author());
            if (!takenBack && !event.act().equals("correct")) {
                kept.add(event);
            }
        }
        return kept;
    }
}
