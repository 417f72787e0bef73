package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The steps of one document, in waves: a step comes one wave after the last one with the same goods, so those of a wave can be joined. */
public final class EpcisStepPlan {
    static final int ITEM_STEPS_MAX = 500_000;

    /** @param after the places of the events that had its goods last */
    public record Planned(EpcisEventStep step, int wave, Set<Integer> after) {}

    /** Ends the mapping of an event, wherever in its units the limit is reached. */
    static final class TooManyItems extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final List<Planned> steps = new ArrayList<>();
    private final Map<Integer, EpcisHoldReason> holds = new TreeMap<>();
    private final List<String> adoptedBatches = new ArrayList<>();
    private final List<EpcisEventFault> warnings = new ArrayList<>();
    private final Map<IssuedItem, Planned> lastOfItems = new HashMap<>();
    private final Map<String, Planned> lastOfUnits = new HashMap<>();
    private final boolean allOrNothing;
    private int itemSteps;
    private long loadedItems;
    private int firstWave;

    EpcisStepPlan(boolean allOrNothing) {
        this.allOrNothing = allOrNothing;
    }

    public List<Planned> steps() {
        return steps;
    }

    public List<EpcisHoldReason> holds() {
        return List.copyOf(holds.values());
    }

    /** If there are any, the plan has no steps, and is made again once the chain has them. */
    public List<String> adoptedBatches() {
        return adoptedBatches;
    }

    /** Replaces an earlier one of the event. */
    void hold(EpcisHoldReason hold) {
        holds.put(hold.place(), hold);
    }

    Optional<EpcisEventStep> lastStepOf(IssuedItem item) {
        return Optional.ofNullable(lastOfItems.get(item)).map(Planned::step);
    }

    public List<EpcisEventFault> warnings() {
        return warnings;
    }

    /** For a whole submission, whose goods are not known here: all later steps wait for it. */
    void correct(EpcisEventStep step) {
        steps.add(new Planned(step, 0, Set.of()));
        firstWave = 1;
    }

    void requireRoom() {
        if (Math.max(itemSteps, loadedItems) > ITEM_STEPS_MAX) {
            throw new TooManyItems();
        }
    }

    /** Call it before the items of a stored unit are loaded. */
    void countLoaded(int items) {
        loadedItems += items;
        requireRoom();
    }

    /** @param goods all that it moves, and its parent */
    void add(EpcisEventStep step, DocumentPackingTracker.Contents goods) {
        List<Planned> before = goods.items().stream()
                .map(lastOfItems::get)
                .filter(Objects::nonNull)
                .toList();
        // otherwise the earlier step may yet be refused, and the rules decide when it is this one's turn
        if (allOrNothing && !step.lenient()) {
            before.stream()
                    .map(Planned::step)
                    .filter(earlier -> !EpcisActMapping.canFollow(step.kind(), earlier.kind()))
                    .findFirst()
                    .ifPresent(earlier -> hold(EpcisHoldReason.refused(new EpcisEventFault(
                            step.place(),
                            "epcis.order",
                            "The step '" + step.kind().written() + "' cannot follow the step '"
                                    + earlier.kind().written() + "' of event " + earlier.place()
                                    + " with the same goods."))));
        }
        int wave = IntStream.concat(
                        before.stream().mapToInt(earlier -> earlier.wave() + 1),
                        goods.units().stream()
                                .map(lastOfUnits::get)
                                .filter(Objects::nonNull)
                                .mapToInt(earlier -> earlier.wave() + (fillOneUnit(earlier.step(), step) ? 0 : 1)))
                .max()
                .orElse(firstWave);
        Planned planned = new Planned(
                step,
                wave,
                before.stream().map(earlier -> earlier.step().place()).collect(Collectors.toSet()));
        steps.add(planned);
        itemSteps += goods.items().size();
        goods.items().forEach(item -> lastOfItems.put(item, planned));
        goods.units().forEach(unit -> lastOfUnits.put(unit, planned));
    }

    private static boolean fillOneUnit(EpcisEventStep one, EpcisEventStep other) {
        return one.kind() == AuthorisableAct.PACK
                && other.kind() == AuthorisableAct.PACK
                && one.other().equals(other.other());
    }
}
