package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.movement.step.MovementTimeLimits;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.MovementOnBehalfDetector;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.ChainEntryReference;
import com.jitrace.chain.entry.EventGoods;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The newest certified step of each of some items.
 *
 * @param parts with their whole journeys, which tell whether a brand recorded the newest step for a partner
 */
record LatestItemSteps(List<ItemValueMap.Part<List<ItemJourneyStep>>> parts) {
    boolean allAre(Predicate<ItemJourneyStep> wanted) {
        return that(wanted).parts.size() == parts.size();
    }

    LatestItemSteps that(Predicate<ItemJourneyStep> wanted) {
        return new LatestItemSteps(parts.stream()
                .filter(part ->
                        !part.value().isEmpty() && wanted.test(part.value().getLast()))
                .toList());
    }

    ItemSet items() {
        return ItemSet.ofItems(itemsOf(parts));
    }

    /** Whether a buyer's return has put one of them into a partner's stock. Its order to ship follows it, so the chain cannot undo the return. */
    boolean hasReturnToPartner() {
        return parts.stream()
                .map(ItemValueMap.Part::value)
                .anyMatch(way -> new MovementOnBehalfDetector(way).isRestoration(way.size() - 1)
                        && way.get(way.size() - 2).act().equals("return"));
    }

    /** Each item must have a step. */
    boolean canBeCorrected(long now) {
        return allAre(step -> MovementTimeLimits.isRecent(Math.min(step.blockTime(), now), now))
                && parts.stream()
                        .map(ItemValueMap.Part::value)
                        .allMatch(way -> !new MovementOnBehalfDetector(way).isRestoration(way.size() - 1)
                                && (ItemJourneyStep.CORRECTABLE_ACTS.contains(
                                                way.getLast().act())
                                        || !partner(way).isEmpty()));
    }

    /** Empty if a step moved a unit of which these items are only a part. The steps must be correctable. */
    Optional<List<CorrectionImpact>> reversals(UnitRepository unitRepository) {
        List<CorrectionImpact> all = new ArrayList<>();
        for (List<ItemValueMap.Part<List<ItemJourneyStep>>> alike : IndependentStepGroup.grouped(
                        parts,
                        part -> unit(part.value()).isEmpty()
                                ? part.value().getLast().entry() + partner(part.value())
                                : unit(part.value()))
                .values()) {
            List<ItemJourneyStep> way = alike.getFirst().value();
            List<BatchItems> items = itemsOf(alike);
            if (unit(way).isEmpty()) {
                ItemListJoiner.portions(items)
                        .forEach(some -> all.add(reversal(way, new EventGoods.Loose(some), some)));
            } else if (unitRepository.contents(unit(way)).stream()
                            .mapToInt(row -> row.run().count())
                            .sum()
                    == ItemListJoiner.count(items)) {
                all.add(reversal(way, EventGoods.unit(unit(way)), items));
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(all);
    }

    /** A case that came back from a dealer's pallet was packed anew. It stays packed, and the correction names its receipt. */
    private static CorrectionImpact reversal(List<ItemJourneyStep> way, EventGoods goods, List<BatchItems> items) {
        ItemJourneyStep corrected = way.reversed().stream()
                .filter(step -> ItemJourneyStep.CORRECTABLE_ACTS.contains(step.act()))
                .findFirst()
                .orElseThrow();
        ItemState.Custody before = way.getLast().prior().custody();
        Optional<CorrectionImpact.Restoration> restoration = Optional.of(partner(way))
                .filter(partner -> !partner.isEmpty())
                .filter(partner -> !before.custodian().equals(partner)
                        || !before.addressee().isEmpty())
                .map(partner -> new CorrectionImpact.Restoration(before.custodian(), partner));
        return new CorrectionImpact(
                ChainEntryReference.parse(corrected.entry()),
                Optional.of(goods),
                ItemSet.ofItems(items),
                ItemSet.NONE,
                restoration);
    }

    private static PartyId partner(List<ItemJourneyStep> way) {
        return new MovementOnBehalfDetector(way).partner(way.size() - 1);
    }

    /** The unit that the newest step moved or packed, or "". */
    private static String unit(List<ItemJourneyStep> way) {
        return way.getLast().packedIn().isEmpty()
                ? way.getLast().viaUnit()
                : way.getLast().packedIn();
    }

    private static List<BatchItems> itemsOf(List<ItemValueMap.Part<List<ItemJourneyStep>>> some) {
        return ItemListJoiner.joined(some.stream().map(ItemValueMap.Part::items));
    }
}
