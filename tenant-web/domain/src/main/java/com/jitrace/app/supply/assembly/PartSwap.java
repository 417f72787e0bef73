package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.hold.BlockedPartFinder;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.InstalledPartRange;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AssembleStatement;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.DisassembleStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.LiftRecallStatement;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One part out of a sold item, and another in. Its methods run in a transaction on the brand's database.
 *
 * @param holder the party that has the new part and gets the old one: a workshop, or the brand
 * @param isInside whether the new part goes into the old one, which stays in the item
 */
public record PartSwap(IssuedItem item, IssuedItem oldPart, IssuedItem newPart, PartyId holder, boolean isInside) {
    private static final int PARTS_MAX = 10_000;

    public enum RecallAfterSwap {
        NONE,
        /** The item was recalled only because of the old part. */
        SETTLED,
        REMAINS
    }

    Optional<MovementRefusal> obstacle(
            BillOfMaterialRepository billOfMaterialRepository,
            BlockedPartFinder.Factory blockedPartsFactory,
            PartQueries partQueries,
            ReadModelQueries readModelQueries,
            long now) {
        ItemState spare = readModelQueries.state(newPart.ref(), newPart.index());
        if (partQueries
                .inside(oldPart.ref(), new IndexSpan(oldPart.index(), oldPart.index()), item.ref(), item.index())
                .isEmpty()) {
            return refusal(oldPart, "repair.not-inside");
        } else if (!spare.status().equals(ItemState.RELEASED)
                || !spare.custodian().equals(holder)
                || !spare.addressee().isEmpty()) {
            return refusal(newPart, "assembly.not-here");
        }
        return new PartRefusalWording(blockedPartsFactory.create(readModelQueries), now, "")
                .of(newPart, spare)
                .or(() -> isInside || fits(billOfMaterialRepository)
                        ? Optional.empty()
                        : refusal(newPart, "repair.other-part"));
    }

    /** The same part number, or one of the present bill if that no longer has the old one. */
    private boolean fits(BillOfMaterialRepository billOfMaterialRepository) {
        List<ProductId> designed = billOfMaterialRepository.of(item.productId()).stream()
                .flatMap(bill -> bill.lines().stream())
                .map(BillOfMaterialView.Line::part)
                .toList();
        return newPart.productId().equals(oldPart.productId())
                || (designed.contains(newPart.productId()) && !designed.contains(oldPart.productId()));
    }

    /** The chain lifts a recall for one item only where that was recalled by its number. */
    RecallAfterSwap recall(
            BlockedPartFinder.Factory blockedPartsFactory, PartQueries partQueries, ReadModelQueries readModelQueries) {
        List<CertifiedRecall> ofItem = readModelQueries.recalls(item.productId(), item.ref(), item.index());
        if (ofItem.isEmpty()) {
            return RecallAfterSwap.NONE;
        }
        Set<String> noticesOfPart =
                readModelQueries.recalls(oldPart.productId(), oldPart.ref(), oldPart.index()).stream()
                        .map(CertifiedRecall::doc)
                        .filter(notice -> !notice.isEmpty())
                        .collect(Collectors.toSet());
        boolean becauseOfPart = ofItem.stream()
                .allMatch(flag -> flag.target().scope().equals("items") && noticesOfPart.contains(flag.doc()));
        return !isInside && becauseOfPart && !hasAnotherRecalledPart(blockedPartsFactory, partQueries, readModelQueries)
                ? RecallAfterSwap.SETTLED
                : RecallAfterSwap.REMAINS;
    }

    private boolean hasAnotherRecalledPart(
            BlockedPartFinder.Factory blockedPartsFactory, PartQueries partQueries, ReadModelQueries readModelQueries) {
        BlockedPartFinder blocked = blockedPartsFactory.create(readModelQueries);
        List<InstalledPartRange> uses = partQueries.partsOf(item.ref(), item.index(), PARTS_MAX);
        return uses.size() >= PARTS_MAX
                || uses.stream().filter(InstalledPartRange::inside).anyMatch(use -> {
                    ProductId product = readModelQueries
                            .batch(use.ref())
                            .map(CertifiedBatch::productId)
                            .orElse(ProductId.NONE);
                    IndexSpan span = use.parts();
                    return ItemStateRun.within(
                                    readModelQueries.runs(use.ref(), span.first(), span.last()),
                                    span.first(),
                                    span.last())
                            .stream()
                            .flatMapToInt(run -> blocked.recalled(product, use.ref(), run).stream()
                                    .map(bit -> run.first() + bit))
                            .anyMatch(index -> !new ItemReference(use.ref().value(), index).equals(name(oldPart)));
                });
    }

    /** Whether a pending statement works on the same item, or uses the same new part. */
    boolean collidesWith(Statement pending) {
        return pending instanceof AssemblyStatement building
                && (building.item().equals(name(item))
                        || building.parts().items().equals(only(newPart)));
    }

    /** For one batch of the brand, so that the chain takes all or none. */
    List<Statement> statements(PartyId brand, RecallAfterSwap recall, EventDetails details) {
        List<Statement> all = new ArrayList<>();
        if (!holder.equals(brand)) {
            all.add(new ShipStatement(goods(newPart), brand.value(), Optional.of(holder.value()), details));
            all.add(new ReceiveStatement(goods(newPart), details));
        }
        if (!isInside) {
            all.add(new DisassembleStatement(
                    name(item), new AssemblyStatement.Parts(only(oldPart), List.of()), details));
        }
        all.add(new AssembleStatement(name(item), new AssemblyStatement.Parts(only(newPart), List.of()), details));
        if (!isInside && !holder.equals(brand)) {
            all.add(new ShipStatement(goods(oldPart), holder.value(), details));
        }
        if (recall == RecallAfterSwap.SETTLED) {
            all.add(new LiftRecallStatement(new RecallScope.OfItems(only(item)), Optional.empty(), Optional.empty()));
        }
        return all;
    }

    private static Optional<MovementRefusal> refusal(IssuedItem part, String code) {
        return Optional.of(new MovementRefusal(part.code().value(), code));
    }

    private static ItemReference name(IssuedItem one) {
        return new ItemReference(one.ref().value(), one.index());
    }

    static EventGoods goods(IssuedItem one) {
        return new EventGoods.Loose(only(one));
    }

    private static List<BatchItems> only(IssuedItem one) {
        return List.of(new BatchItems(one.ref().value(), IndexRanges.of(one.index(), one.index())));
    }
}
