package com.jitrace.app.supply.receiving;

import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.supply.gate.SamplingPlan;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.SpecificationVersion;
import com.jitrace.app.supply.specification.Specification;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Applies a gate's sampling plan, in the caller's transaction. Only parts that pass are counted, so after a bad one the next is measured too. */
record GateSampler(PartRepository partRepository, GateCountRepository gateCountRepository, ReceivingGate gate) {
    /** The specification for measuring parts of this number, if it has characteristics. */
    Optional<Specification> demanded(String product) {
        return partRepository
                .specification(product)
                .map(SpecificationVersion::specification)
                .filter(found -> !found.characteristics().isEmpty());
    }

    boolean isMeasured(String product) {
        return gate.sampling().plan() != SamplingPlan.Plan.NONE
                && demanded(product).isPresent();
    }

    /** How many of these parts must still be measured before all of them come in. */
    long missing(List<GatePartFacts> parts) {
        long missing = 0;
        for (Map.Entry<GateDecisionCounts.Id, List<GatePartFacts>> some :
                byCount(parts).entrySet()) {
            if (isMeasured(some.getKey().productId())) {
                long judged = gateCountRepository
                        .find(some.getKey())
                        .map(GateDecisionCounts::judged)
                        .orElse(0L);
                long passed = some.getValue().stream()
                        .filter(part -> part.standing().sample() == GatePartState.Sample.PASSED)
                        .count();
                missing += Math.max(
                        0, gate.sampling().dueWithin(judged, some.getValue().size()) - passed);
            }
        }
        return missing;
    }

    void count(List<GatePartFacts> parts) {
        gateCountRepository.add(byCount(parts));
    }

    private Map<GateDecisionCounts.Id, List<GatePartFacts>> byCount(List<GatePartFacts> parts) {
        return parts.stream()
                .collect(Collectors.groupingBy(part -> new GateDecisionCounts.Id(
                        gate.id(), part.item().product(), gate.sampling().byLot() ? part.lot() : "")));
    }
}
