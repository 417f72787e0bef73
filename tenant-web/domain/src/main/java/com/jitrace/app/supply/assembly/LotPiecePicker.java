package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.AssemblyItemAndPartsState;
import com.jitrace.app.goods.recording.AssemblyRecorder;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.hold.BlockedPartFinder;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.AssembleStatement;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns "so many pieces of a supplier's lot or box" into parts: such pieces have codes on the chain, but need not carry them. */
@ApplicationScoped
class LotPiecePicker {
    /**
     * The bench with numbered pieces in place of the suppliers' lots.
     *
     * @param products the part numbers of these lots
     */
    record Picked(
            AssemblyService.Scanned scanned,
            List<ItemReference> pieces,
            Set<ProductId> products,
            List<MovementRefusal> refusals) {}

    /**
     * The pieces that a lot's number or a box's label names.
     *
     * @param isAmbiguous whether they are of several makers or part numbers
     */
    private record Source(ProductId product, ItemSet pieces, boolean isAmbiguous) {
        static final Source NONE = new Source(ProductId.NONE, ItemSet.NONE, false);
    }

    private final OrganisationDirectory organisationDirectory;
    private final ReadModelQueries readModelQueries;
    private final LotRepository lotRepository;

    private final Outbox outbox;
    private final BlockedPartFinder.Factory blockedPartsFactory;
    private final PartRepository partRepository;
    private final PartQueries partQueries;
    private final UnitLabelRepository unitLabelRepository;
    private final UnitRepository unitRepository;

    @Inject
    LotPiecePicker(
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            LotRepository lotRepository,
            Outbox outbox,
            BlockedPartFinder.Factory blockedPartsFactory,
            PartRepository partRepository,
            PartQueries partQueries,
            UnitLabelRepository unitLabelRepository,
            UnitRepository unitRepository) {
        this.unitRepository = unitRepository;
        this.unitLabelRepository = unitLabelRepository;
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.lotRepository = lotRepository;

        this.outbox = outbox;
        this.blockedPartsFactory = blockedPartsFactory;
        this.partRepository = partRepository;
        this.partQueries = partQueries;
    }

    /** Call it outside transactions. */
    Set<PartyId> ownParties(OrganisationId self) {
        return Set.copyOf(organisationDirectory.partyIds(self));
    }

    /** Moves the labels of boxes from the scanned parts to the lots, because a scanner types everything into one field. */
    AssemblyService.Scanned withBoxesAsLots(AssemblyService.Scanned scanned) {
        Map<String, String> units = unitLabelRepository.units(scanned.parts());
        Map<Boolean, List<String>> isBox = scanned.parts().stream()
                .collect(Collectors.partitioningBy(text -> units.containsKey(text)
                        && unitRepository.find(units.get(text)).isPresent()));
        return new AssemblyService.Scanned(
                scanned.item(),
                isBox.getOrDefault(false, List.of()),
                Stream.concat(
                                scanned.counted().stream(),
                                isBox.getOrDefault(true, List.of()).stream()
                                        .distinct()
                                        .map(AssemblyRecorder.Amount::asNeeded))
                        .toList());
    }

    /**
     * Picks the first usable pieces in the stock of these parties.
     *
     * @param needed for each part number that the item takes by lot, the pieces that it still lacks
     */
    Picked fromStock(Set<PartyId> own, AssemblyService.Scanned scanned, Map<ProductId, Long> needed) {
        return pick(scanned, needed, ref -> usable(own, ref));
    }

    /** Picks pieces that are in the item. None come out without a quantity. */
    Picked fromItem(
            AssemblyService.Scanned scanned, AssemblyItemAndPartsState.Piece item, Set<ProductId> partNumbersInside) {
        return pick(
                scanned,
                partNumbersInside.stream().collect(Collectors.toMap(product -> product, product -> 0L)),
                ref -> {
                    BitSet inside = new BitSet();
                    partQueries
                            .partsFromBatch(item.ref(), item.index(), ref)
                            .forEach(span -> inside.set(span.first(), span.last() + 1));
                    return inside;
                });
    }

    /** @param needed by part number; the lots of these part numbers go before others with the same number */
    private Picked pick(
            AssemblyService.Scanned scanned, Map<ProductId, Long> needed, Function<BatchRef, BitSet> source) {
        Map<ItemReference, ProductId> products = new LinkedHashMap<>();
        List<AssemblyRecorder.Amount> counted = new ArrayList<>();
        List<MovementRefusal> refusals = new ArrayList<>();
        Map<BatchRef, BitSet> available = new HashMap<>();
        // a stated quantity goes first, so that the other lots only give the rest
        for (AssemblyRecorder.Amount amount : scanned.counted().stream()
                .sorted(Comparator.comparing(AssemblyRecorder.Amount::isAsNeeded))
                .toList()) {
            Source lot = amount.quantity() > 0 || amount.isAsNeeded()
                    ? source(amount.lot().trim(), needed.keySet())
                    : Source.NONE;
            if (lot.pieces().isEmpty()) {
                counted.add(amount);
                continue;
            }
            long wanted = amount.isAsNeeded()
                    ? needed.getOrDefault(lot.product(), 0L) - Collections.frequency(products.values(), lot.product())
                    : amount.quantity();
            List<ItemReference> taken = take(
                    lot.pieces(),
                    Math.clamp(
                            wanted,
                            0,
                            Math.max(
                                    0,
                                    AssemblyService.CODES_MAX - scanned.parts().size() - products.size())),
                    ref -> available.computeIfAbsent(ref, source));
            taken.forEach(piece -> products.put(piece, lot.product()));
            if (lot.isAmbiguous()) {
                refusals.add(new MovementRefusal(amount.lot(), "assembly.several-lots"));
            } else if (amount.isAsNeeded() && wanted <= 0) {
                refusals.add(new MovementRefusal(amount.lot(), "assembly.lot-not-needed"));
            } else if (amount.isAsNeeded() ? taken.isEmpty() : taken.size() < wanted) {
                refusals.add(new MovementRefusal(
                        amount.lot(), isBlocked(lot) ? "assembly.lot-blocked" : "assembly.lot-short"));
            }
        }
        return new Picked(
                new AssemblyService.Scanned(scanned.item(), scanned.parts(), counted),
                List.copyOf(products.keySet()),
                Set.copyOf(products.values()),
                refusals);
    }

    /** Takes the first of these pieces that are free, which they then no longer are. */
    private static List<ItemReference> take(ItemSet pieces, int count, Function<BatchRef, BitSet> free) {
        List<ItemReference> taken = pieces.stretches().stream()
                .flatMap(some -> IntStream.rangeClosed(some.first(), some.last())
                        .filter(free.apply(some.ref())::get)
                        .mapToObj(index -> new ItemReference(some.ref().value(), index)))
                .limit(count)
                .toList();
        taken.forEach(piece -> free.apply(new BatchRef(piece.batch())).clear(piece.index()));
        return taken;
    }

    /** The pieces of the supplier's lot with this number, else those in the box with this label. */
    private Source source(String number, Set<ProductId> meant) {
        List<ProductionLot> ownLots = lotRepository.labelled(number);
        List<StoredPartRecord> records = records(number, ownLots, meant);
        if (!records.isEmpty()) {
            return new Source(
                    records.getFirst().productId(),
                    ItemSet.of(records.stream()
                            .map(record -> new ItemNumberRange(record.ref(), record.first(), record.last()))
                            .toList()),
                    records.stream()
                                            .map(record -> record.authorParty().value() + record.productId())
                                            .distinct()
                                            .count()
                                    > 1
                            || ownLots.stream().anyMatch(lot -> meant.contains(lot.productId())));
        }
        ItemSet box = ItemSet.of(
                unitLabelRepository
                        .unit(number)
                        .filter(any -> ownLots.isEmpty())
                        .map(unitRepository::contents)
                        .orElse(List.of())
                        .stream()
                        .map(row -> ItemNumberRange.of(row.ref(), row.run().span()))
                        .toList());
        List<ProductId> products =
                box.refs().stream().map(this::product).distinct().toList();
        return products.isEmpty() ? Source.NONE : new Source(products.getFirst(), box, products.size() > 1);
    }

    /** Whether pieces of it are held or recalled. */
    private boolean isBlocked(Source lot) {
        BlockedPartFinder blocked = blockedPartsFactory.create(readModelQueries);
        return lot.pieces().stretches().stream()
                .anyMatch(some -> ItemStateRun.within(
                                readModelQueries.runs(some.ref(), some.first(), some.last()), some.first(), some.last())
                        .stream()
                        .anyMatch(run ->
                                !blocked.either(lot.product(), some.ref(), run).isEmpty()));
    }

    private ProductId product(BatchRef ref) {
        return readModelQueries.batch(ref).map(CertifiedBatch::productId).orElse(ProductId.NONE);
    }

    /** The records of the suppliers' lots that a number means; none if it means an own lot. */
    private List<StoredPartRecord> records(String number, List<ProductionLot> ownLots, Set<ProductId> meant) {
        List<StoredPartRecord> all = partRepository.numbered(number);
        List<StoredPartRecord> fitting = all.stream()
                .filter(record -> meant.contains(record.productId())
                        && ownLots.stream().noneMatch(lot -> lot.productId().equals(record.productId())))
                .toList();
        return fitting.isEmpty() && ownLots.isEmpty() ? all : fitting;
    }

    private BitSet usable(Set<PartyId> own, BatchRef ref) {
        BitSet free = new BitSet();
        BlockedPartFinder blocked = blockedPartsFactory.create(readModelQueries);
        ProductId product = product(ref);
        for (ItemStateRun run : readModelQueries.runs(ref)) {
            ItemState state = run.state();
            if (state.status().equals(ItemState.RELEASED)
                    && own.contains(state.custodian())
                    && state.addressee().isEmpty()) {
                free.set(run.first(), run.last() + 1);
                blocked.either(product, ref, run).stream().forEach(bit -> free.clear(run.first() + bit));
            }
        }
        // the pieces of the previous item may not be on the chain yet
        outbox.onTheirWay(List.of()).stream()
                .map(Outbox.OnTheWay::statements)
                .flatMap(List::stream)
                .filter(AssembleStatement.class::isInstance)
                .flatMap(statement -> ((AssembleStatement) statement).parts().items().stream())
                .filter(some -> some.batch().equals(ref.value()))
                .forEach(some -> some.ranges().ranges().forEach(range -> free.clear(range.first(), range.last() + 1)));
        return free;
    }
}
