package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.recording.PrintedLots;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives a release without a lot the lot that is printed on its items' labels, whichever door it came through. */
@ApplicationScoped
class PrintedLotAssigner {

    private final Databases databases;
    private final PrintedLots printedLots;

    @Inject
    PrintedLotAssigner(Databases databases, PrintedLots printedLots) {
        this.databases = databases;
        this.printedLots = printedLots;
    }

    /** The same steps in their order; a release of items with several lots becomes one part for each. Call it outside transactions. */
    List<PlannedStep> assign(List<PlannedStep> steps) {
        Map<OrganisationId, ItemValueMap<Optional<PrintedLots.Lot>>> byBrand = new HashMap<>();
        IndependentStepGroup.grouped(
                        steps.stream()
                                .filter(PrintedLotAssigner::lacksLot)
                                .flatMap(one -> one.namedItems.stream())
                                .toList(),
                        share -> share.party().tenant())
                .forEach((brand, shares) -> {
                    Set<BatchRef> refs = shares.stream()
                            .flatMap(share -> share.items().stream())
                            .map(BatchItems::batch)
                            .map(BatchRef::new)
                            .collect(Collectors.toSet());
                    byBrand.put(brand, databases.readOnly(brand, () -> printedLots.of(refs)));
                });
        return byBrand.isEmpty()
                ? steps
                : steps.stream()
                        .flatMap(one -> lacksLot(one) ? divide(one, byBrand).stream() : Stream.of(one))
                        .toList();
    }

    private static boolean lacksLot(PlannedStep one) {
        return one.action() instanceof MovementAction.Release
                && one.lot().isEmpty()
                && one.isAccepted()
                && one.namedUnits.isEmpty();
    }

    private static List<PlannedStep> divide(
            PlannedStep whole, Map<OrganisationId, ItemValueMap<Optional<PrintedLots.Lot>>> byBrand) {
        Map<Optional<PrintedLots.Lot>, List<SelectionBrandShare>> byLot = new LinkedHashMap<>();
        for (SelectionBrandShare share : whole.namedItems) {
            IndependentStepGroup.grouped(
                            Objects.requireNonNull(byBrand.get(share.party().tenant()))
                                    .of(share.items()),
                            ItemValueMap.Part::value)
                    .forEach((lot, parts) -> byLot.computeIfAbsent(lot, first -> new ArrayList<>())
                            .addAll(ofProduct(share, lot)
                                    .with(ItemListJoiner.joined(parts.stream().map(ItemValueMap.Part::items)))));
        }
        if (byLot.keySet().stream().noneMatch(Optional::isPresent)) {
            return List.of(whole);
        }
        LotDates days = ((MovementAction.Release) whole.action()).days();
        List<PlannedStep> parts = byLot.entrySet().stream()
                .map(lot -> whole.part(
                        new MovementAction.Release(lot.getKey().map(PrintedLots.Lot::label), days), lot.getValue()))
                .toList();
        parts.forEach(part -> part.parts = parts);
        return parts;
    }

    /** A share may have several products, and a lot has one. */
    private static SelectionBrandShare ofProduct(SelectionBrandShare share, Optional<PrintedLots.Lot> lot) {
        return lot.map(known -> new SelectionBrandShare(
                        share.party(), share.own(), share.goods(), Set.of(known.product()), share.count()))
                .orElse(share);
    }
}
