package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.AssemblyItemAndPartsState;
import com.jitrace.app.goods.recording.AssemblyRecorder;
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
import com.jitrace.chain.entry.AssembleStatement;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Turns "so many pieces of a supplier's lot" into parts: such pieces have codes on the chain, but need not carry them. */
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
            Set<String> products,
            List<MovementRefusal> refusals) {}

    private final OrganisationDirectory organisationDirectory;
    private final ReadModelQueries readModelQueries;
    private final LotRepository lotRepository;

    private final Outbox outbox;
    private final BlockedPartFinder.Factory blockedPartsFactory;
    private final PartRepository partRepository;
    private final PartQueries partQueries;

    @Inject
    LotPiecePicker(
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            LotRepository lotRepository,
            Outbox outbox,
            BlockedPartFinder.Factory blockedPartsFactory,
            PartRepository partRepository,
            PartQueries partQueries) {
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.lotRepository = lotRepository;

        this.outbox = outbox;
        this.blockedPartsFactory = blockedPartsFactory;
        this.partRepository = partRepository;
        this.partQueries = partQueries;
    }

    /** Call it outside transactions. */
    Set<String> ownParties(OrganisationId self) {
        return Set.copyOf(organisationDirectory.partyIds(self));
    }

    /**
     * Picks the first usable pieces in the stock of these parties.
     *
     * @param onBill the part numbers that the item can take
     */
    Picked fromStock(Set<String> own, AssemblyService.Scanned scanned, Set<String> onBill) {
        return pick(scanned, onBill, ref -> usable(own, ref));
    }

    /** Picks pieces that are in the item. */
    Picked fromItem(
            AssemblyService.Scanned scanned, AssemblyItemAndPartsState.Piece item, Set<String> partNumbersInside) {
        return pick(scanned, partNumbersInside, ref -> {
            BitSet inside = new BitSet();
            partQueries
                    .partsFromBatch(item.ref(), item.index(), ref)
                    .forEach(span -> inside.set(span.first(), span.last() + 1));
            return inside;
        });
    }

    /** @param meant the part numbers whose lots go before others with the same number */
    private Picked pick(AssemblyService.Scanned scanned, Set<String> meant, Function<String, BitSet> source) {
        List<ItemReference> parts = new ArrayList<>();
        List<AssemblyRecorder.Amount> counted = new ArrayList<>();
        Set<String> products = new HashSet<>();
        List<MovementRefusal> refusals = new ArrayList<>();
        Map<String, BitSet> available = new HashMap<>();
        for (AssemblyRecorder.Amount amount : scanned.counted()) {
            List<ProductionLot> ownLots = lotRepository.labelled(amount.lot().trim());
            List<StoredPartRecord> records =
                    amount.quantity() > 0 ? records(amount.lot().trim(), ownLots, meant) : List.of();
            if (records.isEmpty()) {
                counted.add(amount);
                continue;
            }
            long wanted = parts.size() + amount.quantity();
            for (StoredPartRecord record : records) {
                BitSet free = available.computeIfAbsent(record.ref(), source);
                int[] taken = IntStream.rangeClosed(record.first(), record.last())
                        .filter(free::get)
                        .limit(Math.max(
                                0,
                                Math.min(
                                                wanted,
                                                AssemblyService.CODES_MAX
                                                        - scanned.parts().size())
                                        - parts.size()))
                        .toArray();
                if (taken.length > 0) {
                    Arrays.stream(taken).forEach(free::clear);
                    Arrays.stream(taken).forEach(index -> parts.add(new ItemReference(record.ref(), index)));
                    products.add(record.productId());
                }
            }
            if (records.stream()
                                    .map(record -> record.authorParty() + record.productId())
                                    .distinct()
                                    .count()
                            > 1
                    || ownLots.stream().anyMatch(lot -> meant.contains(lot.productId()))) {
                refusals.add(new MovementRefusal(amount.lot(), "assembly.several-lots"));
            } else if (parts.size() < wanted) {
                refusals.add(new MovementRefusal(amount.lot(), "assembly.lot-short"));
            }
        }
        return new Picked(
                new AssemblyService.Scanned(scanned.item(), scanned.parts(), counted), parts, products, refusals);
    }

    /** The records of the suppliers' lots that a number means; none if it means an own lot. */
    private List<StoredPartRecord> records(String number, List<ProductionLot> ownLots, Set<String> meant) {
        List<StoredPartRecord> all = partRepository.numbered(number);
        List<StoredPartRecord> fitting = all.stream()
                .filter(record -> meant.contains(record.productId())
                        && ownLots.stream().noneMatch(lot -> lot.productId().equals(record.productId())))
                .toList();
        return fitting.isEmpty() && ownLots.isEmpty() ? all : fitting;
    }

    private BitSet usable(Set<String> own, String ref) {
        BitSet free = new BitSet();
        BlockedPartFinder blocked = blockedPartsFactory.create(readModelQueries);
        String product =
                readModelQueries.batch(ref).map(CertifiedBatch::productId).orElse("");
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
                .filter(some -> some.batch().equals(ref))
                .forEach(some -> some.ranges().ranges().forEach(range -> free.clear(range.first(), range.last() + 1)));
        return free;
    }
}
