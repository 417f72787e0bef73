package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.supply.decision.GatePartItem;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.GateScanFacts;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.supply.hold.PartHoldChangedEvent;
import com.jitrace.app.supply.hold.PartHoldRepository;
import com.jitrace.app.supply.hold.StandardHoldReasons;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** Holds a part whose code comes to a gate again, because nobody knows which of the two is the copy. The second one is rejected anyway. */
@ApplicationScoped
class RepeatedCodeHandler {
    /** Within this time, the same code twice in a row is one part, and so is the first scan of a part that came in with its unit. */
    private static final Duration SAME_PART_WITHIN = Duration.ofMinutes(10);

    private final PartHoldService partHoldService;
    private final EventPublisher eventPublisher;
    private final PartHoldRepository partHoldRepository;
    private final GateScanRepository gateScanRepository;

    @Inject
    RepeatedCodeHandler(
            PartHoldService partHoldService,
            EventPublisher eventPublisher,
            PartHoldRepository partHoldRepository,
            GateScanRepository gateScanRepository) {
        this.partHoldService = partHoldService;
        this.eventPublisher = eventPublisher;
        this.partHoldRepository = partHoldRepository;
        this.gateScanRepository = gateScanRepository;
    }

    /** In the transaction that stores the decision. */
    void note(ReceivingGate gate, GateScan scan, GatePartFacts part) {
        if (!scan.reasons().contains(GateRefusalReason.ALREADY_RECEIVED)) {
            return;
        }
        GatePartItem item = part.item();
        List<GateScan> earlier = gateScanRepository.otherScansOf(item.ref(), item.index(), scan.id());
        if (part.facts().where() == GateScanFacts.Whereabouts.HERE && isSamePart(scan, part, earlier)) {
            return;
        }
        String reason = StandardHoldReasons.CAME_TWICE.stored();
        if (partHoldRepository.on("", item.ref(), item.index(), item.index()).stream()
                .noneMatch(hold -> hold.reason().equals(reason))) {
            partHoldService
                    .holdFor(scan.id(), ItemSet.of(item.ref(), item.index(), item.index()), reason)
                    .forEach(hold -> eventPublisher.publish(new PartHoldChangedEvent(hold, false)));
        }
        int repeats = (int) earlier.stream()
                .filter(one -> one.reasons().contains(GateRefusalReason.ALREADY_RECEIVED))
                .count();
        eventPublisher.publish(new PartCameTwiceEvent(
                scan.id(), item.ref().value(), item.index(), part.sender().value(), gate.region(), repeats + 1));
    }

    /** A part that was put aside still lies at the gate. */
    private boolean isSamePart(GateScan scan, GatePartFacts part, List<GateScan> earlier) {
        Predicate<GateScan> recent = one -> scan.scannedAt() - one.scannedAt() <= SAME_PART_WITHIN.toMillis();
        boolean inARow = earlier.stream()
                .filter(recent)
                .anyMatch(one -> one.gateId().equals(scan.gateId()) && one.place() == scan.place() - 1);
        boolean outOfItsUnit =
                earlier.stream().noneMatch(one -> one.reasons().contains(GateRefusalReason.ALREADY_RECEIVED))
                        && gateScanRepository
                                .find(part.standing().scan())
                                .filter(recent)
                                .flatMap(GateScan::unit)
                                .isPresent();
        return inARow || outOfItsUnit || part.standing().reasons().contains(GateRefusalReason.PUT_ASIDE);
    }
}
