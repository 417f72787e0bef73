package com.jitrace.app.supply.hold;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the items of runs that are held, recalled or expired, in the caller's transaction. */
public final class BlockedPartFinder {

    private final ReadModelQueries readModelQueries;
    private final Map<String, LotDates> lotDays = new HashMap<>();
    private final List<CertifiedRecall> recalls;
    private final PartQueries partQueries;
    private final LotRepository lotRepository;
    private final PartHoldRepository partHoldRepository;
    private final UnitRepository unitRepository;
    private final SupplierLotRepository supplierLotRepository;
    private final Map<BatchRef, List<PartHold.Target>> holds = new HashMap<>();

    public BlockedPartFinder(
            PartQueries partQueries,
            LotRepository lotRepository,
            PartHoldRepository partHoldRepository,
            UnitRepository unitRepository,
            SupplierLotRepository supplierLotRepository,
            ReadModelQueries readModelQueries) {
        this.supplierLotRepository = supplierLotRepository;
        this.partQueries = partQueries;
        this.lotRepository = lotRepository;
        this.partHoldRepository = partHoldRepository;
        this.unitRepository = unitRepository;

        this.readModelQueries = readModelQueries;
        this.recalls = readModelQueries.recallsInForce();
    }

    /**
     * What speaks against using these items.
     *
     * @param region where it is today, or "" for each item's last place
     */
    public PartUsabilityCheck obstacles(ProductId product, BatchRef ref, IndexSpan items, long now, String region) {
        return new PartUsabilityCheck(
                this,
                new ItemsWithBlockedPartsFinder(partQueries, readModelQueries, this).inside(ref, items),
                supplierLotRepository.among(product, ref, items),
                product,
                ref,
                now,
                region);
    }

    /** The last day of a lot, if that has passed in the region. */
    public Optional<LocalDate> expiry(String lot, long now, String region) {
        if (lot.isEmpty()) {
            return Optional.empty();
        }
        LotDates days = lotDays.computeIfAbsent(
                lot,
                id -> lotRepository
                        .findProductionLot(id)
                        .map(ProductionLot::days)
                        .orElse(LotDates.NONE));
        return days.expires().filter(last -> days.isExpiredOn(TimeZones.day(now, region)));
    }

    /** False when no run of the batch needs to be read. */
    public boolean mayConcern(ProductId product, BatchRef ref) {
        return !holds(ref).isEmpty()
                || recalls.stream()
                        .map(CertifiedRecall::target)
                        .anyMatch(one -> Set.of("lot", "unit").contains(one.scope())
                                || one.target().equals(ref.value())
                                || one.target().equals(product.value()));
    }

    /** Bit 0 is the run's first item. */
    public BitSet held(BatchRef ref, ItemStateRun run) {
        BitSet bits = new BitSet();
        holds(ref).stream()
                .filter(hold -> hold.target().equals(ref.value())
                        || hold.target().equals(run.state().lot()))
                .forEach(hold -> set(bits, run, hold.first(), hold.last()));
        return bits;
    }

    /** Bit 0 is the run's first item. */
    public BitSet recalled(ProductId product, BatchRef ref, ItemStateRun run) {
        List<String> units = unitRepository.around(run.state().unit()).stream()
                .map(PackedUnit::id)
                .toList();
        BitSet bits = new BitSet();
        recalls.stream()
                .filter(recall -> recall.concerns(product, ref, run)
                        || units.contains(recall.target().target()))
                .forEach(recall ->
                        set(bits, run, recall.target().first(), recall.target().last()));
        return bits;
    }

    /** Held or recalled. */
    public BitSet either(ProductId product, BatchRef ref, ItemStateRun run) {
        BitSet bits = held(ref, run);
        bits.or(recalled(product, ref, run));
        return bits;
    }

    /** For pieces without codes. */
    public boolean isHeld(String lot) {
        return holds(BatchRef.NONE).stream().anyMatch(hold -> hold.target().equals(lot));
    }

    /** For pieces without codes. */
    boolean isRecalled(ProductId product, String lot) {
        return recalls.stream()
                .map(recall -> recall.target().target())
                .anyMatch(target -> target.equals(lot) || target.equals(product.value()));
    }

    private List<PartHold.Target> holds(BatchRef ref) {
        return holds.computeIfAbsent(ref, partHoldRepository::targets);
    }

    private static void set(BitSet bits, ItemStateRun run, int first, int last) {
        run.span()
                .and(new IndexSpan(first, last))
                .ifPresent(both -> bits.set(both.first() - run.first(), both.last() - run.first() + 1));
    }

    /** Holds what each {@link BlockedPartFinder} needs, so that its callers do not. */
    @Dependent
    public static class Factory {
        private final PartQueries partQueries;
        private final LotRepository lotRepository;
        private final PartHoldRepository partHoldRepository;
        private final UnitRepository unitRepository;
        private final SupplierLotRepository supplierLotRepository;

        @Inject
        Factory(
                PartQueries partQueries,
                LotRepository lotRepository,
                PartHoldRepository partHoldRepository,
                UnitRepository unitRepository,
                SupplierLotRepository supplierLotRepository) {
            this.supplierLotRepository = supplierLotRepository;
            this.partQueries = partQueries;
            this.lotRepository = lotRepository;
            this.partHoldRepository = partHoldRepository;
            this.unitRepository = unitRepository;
        }

        public BlockedPartFinder create(ReadModelQueries readModelQueries) {
            return new BlockedPartFinder(
                    partQueries,
                    lotRepository,
                    partHoldRepository,
                    unitRepository,
                    supplierLotRepository,
                    readModelQueries);
        }
    }
}
