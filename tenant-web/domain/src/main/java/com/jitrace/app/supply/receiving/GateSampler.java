package com.jitrace.app.supply.receiving;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.decision.GatePartItem;
import com.jitrace.app.supply.gate.LotSamplingPlan;
import com.jitrace.app.supply.gate.LotSamplingPlanRepository;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.supply.gate.SamplingPlan;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.SpecificationVersion;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.supply.specification.Specification;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says which parts must be measured at a gate, in the caller's transaction. A part number's own plan goes before the gate's. When every n-th part
 * is measured, only parts that pass are counted, so after a bad one the next is measured too.
 */
@Dependent
class GateSampler {
    private final PartRepository partRepository;
    private final GateCountRepository gateCountRepository;
    private final LotSamplingPlanRepository lotSamplingPlanRepository;
    private final LotInspector lotInspector;
    private final LotInspectionRepository lotInspectionRepository;

    @Inject
    GateSampler(
            PartRepository partRepository,
            GateCountRepository gateCountRepository,
            LotSamplingPlanRepository lotSamplingPlanRepository,
            LotInspector lotInspector,
            LotInspectionRepository lotInspectionRepository) {
        this.lotInspectionRepository = lotInspectionRepository;
        this.partRepository = partRepository;
        this.gateCountRepository = gateCountRepository;
        this.lotSamplingPlanRepository = lotSamplingPlanRepository;
        this.lotInspector = lotInspector;
    }

    /** For one decision or snapshot. */
    AtGate at(ReceivingGate gate) {
        return new AtGate(gate);
    }

    /** The sampling of one gate. It reads each part number's plan once. */
    final class AtGate {
        private final ReceivingGate gate;
        private final Map<ProductId, Optional<LotSamplingPlan>> lotPlans = new HashMap<>();
        private final Map<ProductId, Boolean> inspectedByLot = new HashMap<>();

        private AtGate(ReceivingGate gate) {
            this.gate = gate;
        }

        /** The specification for measuring parts of this number, if it has characteristics. */
        Optional<Specification> demanded(ProductId product) {
            return partRepository
                    .specification(product)
                    .map(SpecificationVersion::specification)
                    .filter(found -> !found.characteristics().isEmpty());
        }

        boolean isMeasured(ProductId product) {
            return lotPlan(product).isPresent() || measuresEveryNth(product);
        }

        private boolean measuresEveryNth(ProductId product) {
            return gate.sampling().plan() == SamplingPlan.Plan.EVERY
                    && lotPlan(product).isEmpty()
                    && demanded(product).isPresent();
        }

        private Optional<LotSamplingPlan> lotPlan(ProductId product) {
            return lotPlans.computeIfAbsent(
                    product,
                    any -> Optional.of(product)
                            .filter(this::isInspectedByLot)
                            .flatMap(lotSamplingPlanRepository::find)
                            .or(gate.sampling()::forLots)
                            .filter(plan -> demanded(product).isPresent()));
        }

        private boolean isInspectedByLot(ProductId product) {
            return inspectedByLot.computeIfAbsent(product, lotInspectionRepository::isInspectedByLot);
        }

        /** How many of these parts must still be measured before all of them come in. */
        long missing(List<GatePartFacts> parts) {
            return groups(parts).stream().mapToLong(this::missingAmong).sum();
        }

        private long missingAmong(List<GatePartFacts> group) {
            GatePartFacts first = group.getFirst();
            ProductId product = first.item().product();
            long unmeasured = unmeasured(group).count();
            if (measuresEveryNth(product)) {
                long judged = gateCountRepository
                        .find(new GateDecisionCounts.Id(gate.id(), product.value()))
                        .map(GateDecisionCounts::judged)
                        .orElse(0L);
                return Math.max(0, gate.sampling().dueWithin(judged, group.size()) - (group.size() - unmeasured));
            }
            return lotPlan(product)
                    .map(plan -> Math.min(unmeasured, lotInspector.missing(first, plan)))
                    .orElse(0L);
        }

        /** The parts of lots whose samples are due or have failed. Nothing lets these in without a network. */
        Set<GatePartItem> ofUndecidedLots(List<GatePartFacts> parts) {
            return groups(parts).stream()
                    .filter(group -> lotPlan(group.getFirst().item().product()).isPresent())
                    .filter(group -> missingAmong(group) > 0 || lotInspector.isStopped(group.getFirst()))
                    .flatMap(List::stream)
                    .map(GatePartFacts::item)
                    .collect(Collectors.toSet());
        }

        /**
         * The part that stands for the next piece that is taken out of a box of one lot. Pieces that are traced by lot need no labels, so any that is
         * not measured yet will do.
         */
        Optional<GatePartFacts> nextPiece(List<GatePartFacts> box) {
            return isOneLotOfPieces(box) ? unmeasured(box).findFirst() : Optional.empty();
        }

        boolean isOneLotOfPieces(List<GatePartFacts> box) {
            return box.stream().map(LotInspection.Id::of).distinct().count() == 1
                    && partRepository
                            .number(box.getFirst().item().product())
                            .filter(number -> number.tracing() == TracingMode.LOT)
                            .isPresent();
        }

        /** Counts a measurement towards its lot's sample, which may stop the lot. */
        void measured(GatePartFacts before, GatePartState.Sample result) {
            lotPlan(before.item().product()).ifPresent(plan -> lotInspector.count(before, result, plan));
        }

        /** The same parts, of which those of stopped lots are held: the stop may be newer than their facts, or older than their records. */
        List<GatePartFacts> withStops(List<GatePartFacts> parts) {
            Set<LotInspection.Id> stopped = new HashSet<>();
            parts.stream()
                    .filter(part ->
                            part.isArriving() && !part.facts().warnings().held())
                    .filter(part -> lotPlan(part.item().product()).isPresent()
                            || isInspectedByLot(part.item().product()))
                    .collect(Collectors.toMap(LotInspection.Id::of, part -> part, (first, other) -> first))
                    .forEach((lot, part) -> {
                        lotPlan(new ProductId(lot.productId())).ifPresent(plan -> lotInspector.applyPlan(part, plan));
                        if (lotInspector.isStopped(part)) {
                            lotInspector.holdLaterParts(part);
                            stopped.add(lot);
                        }
                    });
            return parts.stream()
                    .map(part -> stopped.contains(LotInspection.Id.of(part)) ? part.held() : part)
                    .toList();
        }

        /** The sample of these parts' lot, if they are of one lot that has a plan. */
        Optional<LotSample> sampleOf(List<GatePartFacts> parts) {
            return Optional.of(parts)
                    .filter(all ->
                            all.stream().map(LotInspection.Id::of).distinct().count() == 1)
                    .map(List::getFirst)
                    .flatMap(part -> lotPlan(part.item().product()).map(plan -> lotInspector.sample(part, plan)));
        }

        /** Counts parts that come in. */
        void count(List<GatePartFacts> parts) {
            groups(parts).stream()
                    .filter(group -> measuresEveryNth(group.getFirst().item().product()))
                    .forEach(group -> gateCountRepository.add(
                            new GateDecisionCounts.Id(
                                    gate.id(), group.getFirst().item().product().value()),
                            group.size()));
        }

        /** By lot where a plan is about lots, and otherwise by part number. */
        private Collection<List<GatePartFacts>> groups(List<GatePartFacts> parts) {
            return parts.stream()
                    .collect(Collectors.groupingBy(part -> new LotInspection.Id(
                            part.item().product().value(),
                            lotPlan(part.item().product()).isPresent() ? part.lot() : "")))
                    .values();
        }

        private static Stream<GatePartFacts> unmeasured(List<GatePartFacts> parts) {
            return parts.stream().filter(part -> !part.standing().sample().isMeasured());
        }
    }
}
