package com.jitrace.app.goods.movement;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.goods.expected.PendingGoodsState;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.spi.Finding;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The stopped items of a sale that has already happened, while its list is checked. */
final class PlannedStepStops {
    private static final PackFinding SOLD_STOPPED = warning("capture.sold-stopped");
    private static final PackFinding SOLD_RECALLED = warning("capture.sold-recalled");

    private final PlannedStep sale;
    private final Set<Map.Entry<OrganisationId, StoppedSale>> byBrand = new LinkedHashSet<>();
    private final List<ItemNumberRange> recalled = new ArrayList<>();

    PlannedStepStops(PlannedStep sale) {
        this.sale = sale;
    }

    private static PackFinding warning(String code) {
        return new PackFinding("", Finding.Severity.WARN, code, BilingualText.of(code));
    }

    /** @param goods as they are before the sale */
    void add(PendingGoodsState goods, MovementRefusalReason why, ItemRangeOrUnit items) {
        if (why == MovementRefusalReason.RECALLED) {
            recalled.add(new ItemNumberRange(items.ref(), items.first(), items.last()));
        }
        sale.findings.add(why == MovementRefusalReason.RECALLED ? SOLD_RECALLED : SOLD_STOPPED);
        // their alerts are made from the chain, and end with the hold or the mark
        if (why == MovementRefusalReason.ON_HOLD || why == MovementRefusalReason.LOST) {
            return;
        }
        Party party = partyFor(items.ref());
        PlaceInput where = sale.step.where().orElseThrow();
        goods.states(List.of(new BatchItems(items.ref().value(), IndexRanges.of(items.first(), items.last()))))
                .forEach(part -> byBrand.add(Map.entry(
                        party.tenant(),
                        new StoppedSale(
                                part.ref().value(),
                                part.first(),
                                part.last(),
                                why.name(),
                                (sale.action().forPartner()
                                                ? goods.bestKnownCustody(part.value())
                                                        .holder()
                                                : party.id())
                                        .value(),
                                sale.day().orElseThrow().toString(),
                                where.region(),
                                where.city()))));
    }

    private Party partyFor(BatchRef ref) {
        return sale.goods.stream()
                .filter(share ->
                        share.items().stream().anyMatch(some -> some.batch().equals(ref.value())))
                .findFirst()
                .orElseThrow()
                .party();
    }

    /** Whether a brand must be told of the sale. */
    boolean isNews() {
        return !byBrand.isEmpty();
    }

    /** What the brands are told of these steps. */
    static List<StoppedGoodsSoldEvent> eventsOf(List<PlannedStep> steps) {
        return IndependentStepGroup.grouped(
                        steps.stream()
                                .flatMap(one -> one.stopped.byBrand.stream())
                                .toList(),
                        Map.Entry::getKey)
                .entrySet()
                .stream()
                .flatMap(brand ->
                        StoppedGoodsSoldEvent.of(
                                brand.getKey(),
                                brand.getValue().stream()
                                        .map(Map.Entry::getValue)
                                        .toList())
                                .stream())
                .toList();
    }

    /** The step's goods for its entries: without recalled items, whose sale the validators refuse. */
    List<SelectionBrandShare> movedOnChain() {
        if (recalled.isEmpty()) {
            return sale.moved;
        }
        ItemSet offChain = ItemSet.of(recalled);
        return sale.moved.stream()
                .flatMap(share -> {
                    ItemSet rest = ItemSet.ofItems(share.items()).without(offChain);
                    return rest.isEmpty() ? Stream.empty() : share.with(rest.items()).stream();
                })
                .toList();
    }
}
