package com.jitrace.app.supply.receiving;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.decision.GateDecision;
import com.jitrace.app.supply.decision.GatePartStatus;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.GateScanFacts;
import com.jitrace.app.supply.decision.GateVerdictKind;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.supply.gate.ReceivingGateRepository;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.sync.readmodel.UnitRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Puts an accepted part or unit aside later. The first decision stays; a further decision and holds on the parts are added. */
@ApplicationScoped
public class QuarantineService {
    public sealed interface Aside permits Done, NotDone {}

    public record Done(GateScan scan) implements Aside {}

    /**
     * Nothing was changed.
     *
     * @param code key of the text that says why
     */
    public record NotDone(String code) implements Aside {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final UnitFactCollector unitFactCollector;
    private final PartFactCollector partFactCollector;
    private final GateDecisionLog gateDecisionLog;
    private final PartHoldService partHoldService;
    private final ReceivingGateRepository receivingGateRepository;
    private final PartOrderDeliveryRepository partOrderDeliveryRepository;
    private final GateForScanQueries gateForScanQueries;
    private final UnitRepository unitRepository;
    private final GateScanRepository gateScanRepository;

    @Inject
    QuarantineService(
            UnitOfWork unitOfWork,
            Databases databases,
            UnitFactCollector unitFactCollector,
            PartFactCollector partFactCollector,
            GateDecisionLog gateDecisionLog,
            PartHoldService partHoldService,
            ReceivingGateRepository receivingGateRepository,
            PartOrderDeliveryRepository partOrderDeliveryRepository,
            GateForScanQueries gateForScanQueries,
            UnitRepository unitRepository,
            GateScanRepository gateScanRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.unitFactCollector = unitFactCollector;
        this.partFactCollector = partFactCollector;
        this.gateDecisionLog = gateDecisionLog;
        this.partHoldService = partHoldService;
        this.receivingGateRepository = receivingGateRepository;
        this.partOrderDeliveryRepository = partOrderDeliveryRepository;
        this.gateForScanQueries = gateForScanQueries;
        this.unitRepository = unitRepository;
        this.gateScanRepository = gateScanRepository;
    }

    /**
     * Puts the part or unit of an accepting decision aside.
     *
     * @param words the reason, 1 to 300 characters
     */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    public Aside putAside(String scan, String words) {
        if (words.isBlank() || words.length() > GateDecisionRecord.WORDS_CHARACTERS_MAX) {
            return new NotDone("receiving.words");
        }
        SignedInUser who = unitOfWork.user();
        OrganisationParties self = partFactCollector.self(who.organisation());
        return databases.inTransaction(who.organisation(), () -> {
            receivingGateRepository.lockAll();
            Optional<GateScan> found = gateScanRepository.find(scan);
            Optional<ReceivingGate> gate = found.flatMap(one -> gateForScanQueries.lockGate(one.gateId()));
            if (found.isEmpty() || gate.isEmpty()) {
                return new NotDone("receiving.no-scan");
            }
            return found.get().decision() == GateVerdictKind.ACCEPT
                    ? putAside(self, gate.get(), found.get(), words.strip())
                    : new NotDone("receiving.not-accepted");
        });
    }

    private Aside putAside(OrganisationParties self, ReceivingGate gate, GateScan scan, String words) {
        SignedInUser who = unitOfWork.user();
        List<PartHold.Target> targets = targets(scan);
        if (targets.isEmpty()) {
            return new NotDone("receiving.unpacked");
        }
        partHoldService.hold(who, targets, words);
        List<GatePartFacts> parts = scan
                .item()
                .flatMap(item -> partFactCollector.now(self, item.ref(), item.index()))
                .map(part -> List.of(part.loose()))
                .or(() -> scan.unit()
                        .flatMap(unit -> unitFactCollector.now(self, unit.id()))
                        .map(GateUnitFacts::parts))
                .orElse(List.of())
                .stream()
                .filter(part -> part.facts().where() == GateScanFacts.Whereabouts.HERE)
                .map(part -> part.becomes(GatePartStatus.ASIDE, List.of(GateRefusalReason.PUT_ASIDE)))
                .toList();
        partOrderDeliveryRepository.reopen(parts);
        GateDecisionLog.Entry entry = new GateDecisionLog.Entry(
                gateDecisionLog.later(scan.seen(), ""),
                scan.goods(),
                GateDecision.because(List.of(GateRefusalReason.PUT_ASIDE)),
                parts,
                words,
                scan.id());
        return new Done(gateDecisionLog.enter(gate, self.brandParty(), who, entry));
    }

    /** The part, or everything that is in the unit now. */
    private List<PartHold.Target> targets(GateScan scan) {
        return scan.item()
                .map(item -> List.of(PartHold.Target.ofItems(item.ref(), item.index(), item.index())))
                .or(() -> scan.unit()
                        .map(unit -> unitRepository.contents(unit.id()).stream()
                                .map(row -> PartHold.Target.ofItems(
                                        row.ref(), row.run().first(), row.run().last()))
                                .toList()))
                .orElse(List.of());
    }
}
