package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import com.jitrace.app.supply.decision.GatePartItem;
import com.jitrace.app.supply.gate.LotSamplingPlan;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.hold.PartHoldChangedEvent;
import com.jitrace.app.supply.hold.PartHoldRepository;
import com.jitrace.app.supply.hold.StandardHoldReasons;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/**
 * Keeps the samples of lots, and stops a lot when too many of its parts fail. A stop is an ordinary hold on all parts of the lot, so it also
 * reaches those in stock and the items that contain them. It works in the caller's transaction.
 */
@Dependent
class LotInspector {
    /** All parts of a lot that the organisation has heard of. */
    private record Lot(String number, ItemSet parts) {}

    private final LotInspectionRepository lotInspectionRepository;
    private final PartHoldRepository partHoldRepository;
    private final PartHoldService partHoldService;
    private final PartRepository partRepository;
    private final ReadModelQueries readModelQueries;
    private final LotRepository lotRepository;
    private final EventPublisher eventPublisher;
    private final IdGenerator idGenerator;

    @Inject
    LotInspector(
            LotInspectionRepository lotInspectionRepository,
            PartHoldRepository partHoldRepository,
            PartHoldService partHoldService,
            PartRepository partRepository,
            ReadModelQueries readModelQueries,
            LotRepository lotRepository,
            EventPublisher eventPublisher,
            IdGenerator idGenerator) {
        this.lotInspectionRepository = lotInspectionRepository;
        this.partHoldRepository = partHoldRepository;
        this.partHoldService = partHoldService;
        this.partRepository = partRepository;
        this.readModelQueries = readModelQueries;
        this.lotRepository = lotRepository;
        this.eventPublisher = eventPublisher;
        this.idGenerator = idGenerator;
    }

    /** The sample of this part's lot. Its size follows the parts that are recorded now, so it can grow with a later delivery. */
    LotSample sample(GatePartFacts part, LotSamplingPlan plan) {
        LotInspection.Id id = LotInspection.Id.of(part);
        LotInspection inspection = lotInspectionRepository.find(id).orElseGet(() -> new LotInspection(id));
        Lot lot = lot(part);
        LotSamplingPlan.Fixed wanted = plan.forLotOf(lot.parts().count());
        return new LotSample(
                lot.number(),
                wanted.sampleSize(),
                wanted.acceptanceNumber(),
                inspection.measured(),
                inspection.failed(),
                isStopped(inspection));
    }

    /** How many more parts of this part's lot must be measured. None once a person has released the lot after its stop. */
    int missing(GatePartFacts part, LotSamplingPlan plan) {
        boolean isReleased = lotInspectionRepository
                .find(LotInspection.Id.of(part))
                .filter(inspection -> inspection.holdCause().isPresent() && !isStopped(inspection))
                .isPresent();
        LotSample sample = sample(part, plan);
        return isReleased && sample.failed() > sample.acceptanceNumber()
                ? 0
                : Math.max(0, sample.sampleSize() - sample.measured());
    }

    /** Counts a measurement, and stops the lot if this is one failure too many. */
    void count(GatePartFacts before, GatePartState.Sample result, LotSamplingPlan plan) {
        LotInspection inspection = lotInspectionRepository.findOrBegin(LotInspection.Id.of(before));
        int failedBefore = inspection.failed();
        inspection.count(before.standing().sample(), result);
        if (inspection.failed() > failedBefore && !isStopped(inspection)) {
            stopIfTooManyFailed(inspection, before, plan);
        }
    }

    /** Stops this part's lot if its plan has become stricter than its failures allow, unless a person has decided about it. */
    void applyPlan(GatePartFacts part, LotSamplingPlan plan) {
        lotInspectionRepository
                .find(LotInspection.Id.of(part))
                .filter(inspection ->
                        inspection.failed() > 0 && inspection.holdCause().isEmpty())
                .ifPresent(inspection -> stopIfTooManyFailed(inspection, part, plan));
    }

    private void stopIfTooManyFailed(LotInspection inspection, GatePartFacts part, LotSamplingPlan plan) {
        Lot lot = lot(part);
        if (inspection.failed() > plan.forLotOf(lot.parts().count()).acceptanceNumber()) {
            String cause = inspection.holdCause().orElseGet(idGenerator::next);
            inspection.stop(cause, lot.number());
            hold(cause, lot.parts());
        }
    }

    /** Parts of a stopped lot go back to their supplier, so lifting its hold is no concession: what comes in afterwards is sampled anew. */
    void sentBack(List<GatePartFacts> parts) {
        parts.stream()
                .map(LotInspection.Id::of)
                .distinct()
                .flatMap(lot -> lotInspectionRepository.find(lot).stream())
                .filter(this::isStopped)
                .forEach(LotInspection::beginAgain);
    }

    boolean isStopped(GatePartFacts part) {
        return lotInspectionRepository
                .find(LotInspection.Id.of(part))
                .filter(this::isStopped)
                .isPresent();
    }

    /** Also holds those parts of this part's stopped lot that were recorded after the stop. */
    void holdLaterParts(GatePartFacts part) {
        String cause = lotInspectionRepository
                .find(LotInspection.Id.of(part))
                .flatMap(LotInspection::holdCause)
                .orElseThrow();
        ItemSet held = ItemSet.of(partHoldRepository.inForceFor(cause).stream()
                .map(PartHold::target)
                .map(one -> new ItemNumberRange(new BatchRef(one.target()), one.first(), one.last()))
                .toList());
        ItemSet later = lot(part).parts().without(held);
        if (!later.isEmpty()) {
            hold(cause, later);
        }
    }

    private boolean isStopped(LotInspection inspection) {
        return inspection
                .holdCause()
                .filter(cause -> !partHoldRepository.inForceFor(cause).isEmpty())
                .isPresent();
    }

    private void hold(String cause, ItemSet parts) {
        partHoldService.holdFor(cause, parts, StandardHoldReasons.SAMPLE_FAILED.stored()).stream()
                .findFirst()
                .ifPresent(hold -> eventPublisher.publish(new PartHoldChangedEvent(hold, false)));
    }

    /** The lot in its maker's record, else the one on the chain, else the part's batch of codes. */
    private Lot lot(GatePartFacts part) {
        GatePartItem item = part.item();
        List<PartRepository.LotRange> recorded = partRepository.lotAround(item.ref(), item.index());
        if (!recorded.isEmpty()) {
            return new Lot(
                    recorded.getFirst().lot(),
                    ItemSet.of(recorded.stream()
                            .map(range -> new ItemNumberRange(range.ref(), range.firstIndex(), range.lastIndex()))
                            .toList()));
        }
        String onChain = readModelQueries.state(item.ref(), item.index()).lot();
        if (onChain.isEmpty()) {
            return new Lot(
                    "",
                    ItemSet.of(
                            item.ref(),
                            0,
                            readModelQueries.batch(item.ref()).orElseThrow().count() - 1));
        }
        return new Lot(
                lotRepository
                        .findProductionLot(onChain)
                        .map(ProductionLot::label)
                        .orElse(""),
                ItemSet.of(readModelQueries.madeIn(onChain).stream()
                        .map(row -> ItemNumberRange.of(row.ref(), row.run().span()))
                        .toList()));
    }
}
