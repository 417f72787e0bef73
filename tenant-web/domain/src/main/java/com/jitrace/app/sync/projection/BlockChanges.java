package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemRunBuffer;
import com.jitrace.app.sync.readmodel.ItemRunTable;
import com.jitrace.app.sync.readmodel.ItemRunTableRepository;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The rows that one block changes in a read model, collected so that many are written by one statement. */
final class BlockChanges {
    private final ReadModelQueries readModelQueries;

    private final ItemRunBuffer runs;

    private final ProjectionRepository projectionRepository;

    private final BatchLotAndProductQueries batchLotAndProductQueries;
    private final ItemEventRepository itemEventRepository;
    private final UnitRepository unitRepository;
    private final GoodsSumProjector sums;
    private final GoodsFlowProjector book;
    private final SaleTimes saleTimes;
    private final NotesForLaterEntries notes = new NotesForLaterEntries();
    private final List<ItemJourneyStep> steps = new ArrayList<>();
    private final Map<BatchRef, Boolean> ownBatches = new HashMap<>();
    private final Map<String, Optional<CertifiedRecall>> unitRecalls = new HashMap<>();
    private Optional<Boolean> anyUnitRecalled = Optional.empty();
    private final Set<String> unknownUnits = new HashSet<>();
    private boolean copiedRecall;

    BlockChanges(
            ProjectionRepository projectionRepository,
            ShipmentRepository shipmentRepository,
            BatchLotAndProductQueries batchLotAndProductQueries,
            ItemEventRepository itemEventRepository,
            ReadModelQueries readModelQueries,
            ItemRunTableRepository itemRunTableRepository,
            UnitRepository unitRepository,
            SaleTimes saleTimes) {
        this.saleTimes = saleTimes;
        this.projectionRepository = projectionRepository;
        this.sums = new GoodsSumProjector(projectionRepository, shipmentRepository, batchLotAndProductQueries);
        this.batchLotAndProductQueries = batchLotAndProductQueries;
        this.book = new GoodsFlowProjector(projectionRepository);
        this.itemEventRepository = itemEventRepository;
        this.unitRepository = unitRepository;

        this.readModelQueries = readModelQueries;

        this.runs = itemRunTableRepository.buffer(ItemRunTable.READ_MODEL);
    }

    ItemRunBuffer runs() {
        return runs;
    }

    GoodsSumProjector sums() {
        return sums;
    }

    GoodsFlowProjector book() {
        return book;
    }

    SaleTimes saleTimes() {
        return saleTimes;
    }

    NotesForLaterEntries notes() {
        return notes;
    }

    void add(ItemJourneyStep step) {
        steps.add(step);
    }

    /** Stores the recall of items that have left a recalled unit. */
    void addCopy(CertifiedRecall flag) {
        projectionRepository.insert(flag);
        copiedRecall = true;
    }

    boolean hasCopiedRecall() {
        return copiedRecall;
    }

    /** Looks up together the items that the block names. A batch that is not found may still be issued in the block. */
    void preload(List<BatchItems> items) {
        runs.preload(items);
        Set<BatchRef> refs =
                items.stream().map(BatchItems::batch).map(BatchRef::new).collect(Collectors.toSet());
        if (refs.size() > 1) {
            batchLotAndProductQueries.productsByRef(refs).keySet().forEach(ref -> ownBatches.put(ref, true));
        }
    }

    /** Looks up together the units that the next entries pack into. */
    void preloadUnits(List<String> ids) {
        if (ids.size() > 1) {
            unknownUnits.addAll(ids);
            projectionRepository.knownUnits(ids).forEach(unknownUnits::remove);
        }
    }

    /** If it is empty, the caller creates the unit. */
    Optional<PackedUnit> unitToPack(String id) {
        return unknownUnits.remove(id) ? Optional.empty() : unitRepository.find(id);
    }

    /** Whether this organisation issued the batch. */
    boolean isOwn(BatchRef ref) {
        return ownBatches.computeIfAbsent(
                ref, unknown -> readModelQueries.batch(ref).isPresent());
    }

    /** The oldest recall in force of a unit, or of one around it. */
    Optional<CertifiedRecall> recallOf(String unit) {
        if (anyUnitRecalled.isEmpty()) {
            anyUnitRecalled = Optional.of(projectionRepository.hasUnitRecall());
        }
        return anyUnitRecalled.get()
                ? unitRecalls.computeIfAbsent(
                        unit, unknown -> unitRepository.recalls(unit).stream().findFirst())
                : Optional.empty();
    }

    /**
     * Makes the changes visible to queries. It also empties the session: every query checks all its entities for changes, so the time for a block of
     * thousands of statements would grow with the square of their number.
     */
    void flush() {
        runs.flush();
        itemEventRepository.insert(steps);
        steps.clear();
        unitRecalls.clear();
        anyUnitRecalled = Optional.empty();
        projectionRepository.flush();
        projectionRepository.clear();
    }

    /** Holds what each {@link BlockChanges} needs, so that its callers do not. */
    @Dependent
    static class Factory {
        private final ShipmentRepository shipmentRepository;
        private final ProjectionRepository projectionRepository;

        private final BatchLotAndProductQueries batchLotAndProductQueries;
        private final ItemEventRepository itemEventRepository;
        private final ReadModelQueries readModelQueries;
        private final ItemRunTableRepository itemRunTableRepository;
        private final UnitRepository unitRepository;

        @Inject
        Factory(
                ProjectionRepository projectionRepository,
                ShipmentRepository shipmentRepository,
                BatchLotAndProductQueries batchLotAndProductQueries,
                ItemEventRepository itemEventRepository,
                ReadModelQueries readModelQueries,
                ItemRunTableRepository itemRunTableRepository,
                UnitRepository unitRepository) {
            this.projectionRepository = projectionRepository;
            this.shipmentRepository = shipmentRepository;
            this.batchLotAndProductQueries = batchLotAndProductQueries;
            this.itemEventRepository = itemEventRepository;
            this.readModelQueries = readModelQueries;
            this.itemRunTableRepository = itemRunTableRepository;
            this.unitRepository = unitRepository;
        }

        BlockChanges create(SaleTimes saleTimes) {
            return new BlockChanges(
                    projectionRepository,
                    shipmentRepository,
                    batchLotAndProductQueries,
                    itemEventRepository,
                    readModelQueries,
                    itemRunTableRepository,
                    unitRepository,
                    saleTimes);
        }
    }
}
