package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.expected.PendingGoodsState;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The goods of a list as its accepted steps leave them, and the entries that will record those. Nothing of it is stored. */
final class MovementDraft {

    final OrganisationId self;
    final List<PlannedStep> steps;
    final PendingGoodsState goods;
    final AcceptedItemSteps earlier = new AcceptedItemSteps();
    final List<PlannedEntry> entries = new ArrayList<>();

    /** The numbers for new labels, by the id of their unit. */
    final Map<String, String> labels = new HashMap<>();

    /** The numbers of new labels that other units got within a year. */
    final Set<String> recentNumbers;

    final Set<String> openedUnits = new LinkedHashSet<>();

    /** The ids of the cases that replace those on pallets in transit, by the old ones. */
    final Map<String, String> repacked = new HashMap<>();

    /** Of items that buyers bring back, the silent partners for which the brand had recorded the sales. */
    final ItemValueMap<Optional<PartyId>> reportedSellers = new ItemValueMap<>(Optional.empty());

    /** The stored and stated days of lots, by {@link #lotKey}. */
    final Map<String, LotDates> lotDays = new HashMap<>();

    /** Whether a refusal may come from a read model that lags behind the chain. */
    boolean mayBeOutdated;

    /** Whether each row came as a request of its own, which packs must see without the others. */
    boolean rowsAreRequests;

    private final Map<String, String> unitIds;
    private final Set<String> labelled = new HashSet<>();

    /** @param unitIds by the names that the steps use */
    MovementDraft(
            OrganisationId self,
            List<PlannedStep> steps,
            PendingGoodsState goods,
            Map<String, String> unitIds,
            Set<String> recentNumbers) {
        this.self = self;
        this.steps = steps;
        this.goods = goods;
        this.unitIds = unitIds;
        this.recentNumbers = recentNumbers;
    }

    Optional<String> unitId(String name) {
        return Optional.ofNullable(unitIds.get(name));
    }

    void createUnit(String name, String id, String label) {
        unitIds.put(name, id);
        labels.put(id, label);
    }

    /** A unit's new label, for the first entry that packs it. */
    Optional<String> takeLabel(String unit) {
        return Optional.ofNullable(labels.get(unit)).filter(label -> labelled.add(unit));
    }

    static String lotKey(Set<ProductId> product, String label) {
        return product + LotRepository.tidy(label).toLowerCase(Locale.ROOT);
    }

    /** Lets later steps meet the goods as these steps and their entries leave them. */
    void advance(List<PlannedStep> accepted, List<PlannedEntry> written) {
        written.forEach(entry -> entry.applyTo(goods));
        if (!repacked.isEmpty()) {
            unitIds.replaceAll((name, id) ->
                    goods.unit(repacked.getOrDefault(id, id)).isPresent() ? repacked.getOrDefault(id, id) : id);
        }
        for (PlannedStep one : accepted) {
            MovementAction action = one.lot()
                    .<MovementAction>map(lot -> MovementAction.Release.of(
                            lot, lotDays.getOrDefault(lotKey(one.products(), lot), LotDates.NONE)))
                    .orElse(one.action());
            StepPackValuesDocument plain =
                    new StepPackValuesDocument(action.act().written(), Map.of());
            IndependentStepGroup.grouped(
                            Stream.concat(one.goods.stream(), one.contents.stream())
                                    .toList(),
                            share -> share.party().tenant())
                    .forEach((brand, shares) -> earlier.add(
                            SelectionBrandShare.itemsOf(shares),
                            new AcceptedItemSteps.Done(
                                    action, one.step.where(), one.at, one.documents.getOrDefault(brand, plain))));
        }
    }
}
