package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.movement.step.MovementTimeLimits;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.ChainEntryReference;
import com.jitrace.chain.entry.EventGoods;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The newest certified step of each of some items. */
record LatestItemSteps(List<ItemValueMap.Part<Optional<ItemJourneyStep>>> parts) {
    private static final Set<String> CORRECTABLE =
            Set.of("release", "commission", "ship", "receive", "sell", "return", "cancel", "destroy");

    boolean allAre(Predicate<ItemJourneyStep> wanted) {
        return parts.stream().allMatch(part -> part.value().filter(wanted).isPresent());
    }

    boolean canBeCorrected(long now) {
        return allAre(step ->
                CORRECTABLE.contains(step.act()) && MovementTimeLimits.isRecent(Math.min(step.blockTime(), now), now));
    }

    /** Empty if a step moved a unit of which these items are only a part. Each item must have a step. */
    Optional<List<CorrectionImpact>> reversals(UnitRepository unitRepository) {
        List<CorrectionImpact> all = new ArrayList<>();
        for (List<ItemValueMap.Part<Optional<ItemJourneyStep>>> ofEntry : IndependentStepGroup.grouped(
                        parts, part -> part.value().orElseThrow().entry())
                .values()) {
            ItemJourneyStep step = ofEntry.getFirst().value().orElseThrow();
            List<BatchItems> items = ItemListJoiner.joined(ofEntry.stream().map(ItemValueMap.Part::items));
            ChainEntryReference entry = ChainEntryReference.parse(step.entry());
            if (step.viaUnit().isEmpty()) {
                ItemListJoiner.portions(items)
                        .forEach(some -> all.add(new CorrectionImpact(
                                entry, Optional.of(new EventGoods.Loose(some)), ItemSet.ofItems(some), ItemSet.NONE)));
            } else if (unitRepository.contents(step.viaUnit()).stream()
                            .mapToInt(row -> row.run().count())
                            .sum()
                    == ItemListJoiner.count(items)) {
                all.add(new CorrectionImpact(
                        entry, Optional.of(EventGoods.unit(step.viaUnit())), ItemSet.ofItems(items), ItemSet.NONE));
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(all);
    }
}
