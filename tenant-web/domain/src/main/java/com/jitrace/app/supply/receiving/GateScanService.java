package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.movement.MovementRuleResult;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.decision.GatePartItem;
import com.jitrace.app.supply.decision.GateScanInput;
import com.jitrace.app.supply.decision.SpecificationDeviation;
import com.jitrace.app.supply.specification.CharacteristicValuesReading;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.text.BilingualText;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Decides about scanned parts and units at a receiving gate, stores each decision, and sends the receipts of accepted ones to the chain. */
@ApplicationScoped
public class GateScanService {
    /** The result of one scan. */
    public sealed interface Answer permits Decided, MeasurementsAsked, NoGate {}

    /**
     * The decision is stored.
     *
     * @param toMeasure how many parts of a unit must still be measured
     * @param again whether the same scan was sent before and this is its first decision
     * @param product the names of the scanned part numbers, or ""
     * @param ruleTexts why a rule stops the part, or else the warnings and notes of the rules about an accepted one
     * @param sample of the lot, if it has a plan
     * @param nextPiece what to measure, if the next piece of a box's sample is given with the label of the box
     */
    public record Decided(
            GateScan scan,
            List<SpecificationDeviation> findings,
            long toMeasure,
            boolean again,
            String product,
            List<BilingualText> ruleTexts,
            Optional<LotSample> sample,
            Optional<Specification> nextPiece)
            implements Answer {
        private Decided naming(String names) {
            return new Decided(scan, findings, toMeasure, again, names, ruleTexts, sample, nextPiece);
        }
    }

    /**
     * No decision yet: this part belongs to the sample and must be measured first.
     *
     * @param unreadable the values of the scan that must be typed again
     */
    public record MeasurementsAsked(
            String clientId,
            GatePartItem item,
            Specification specification,
            String product,
            List<CharacteristicValuesReading.Unreadable> unreadable)
            implements Answer {}

    /** The organisation has no such gate, or it is closed. */
    public record NoGate() implements Answer {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final PartFactCollector partFactCollector;
    private final GatePartStateRepository gatePartStateRepository;
    private final GateForScanQueries gateForScanQueries;
    private final WaitingGateScanRepository waitingGateScanRepository;
    private final GateScanReader gateScanReader;
    private final GateScanJudge gateScanJudge;

    @Inject
    GateScanService(
            UnitOfWork unitOfWork,
            Databases databases,
            PartFactCollector partFactCollector,
            GatePartStateRepository gatePartStateRepository,
            GateForScanQueries gateForScanQueries,
            WaitingGateScanRepository waitingGateScanRepository,
            GateScanReader gateScanReader,
            GateScanJudge gateScanJudge) {
        this.gateScanJudge = gateScanJudge;
        this.gateScanReader = gateScanReader;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.partFactCollector = partFactCollector;
        this.gatePartStateRepository = gatePartStateRepository;
        this.gateForScanQueries = gateForScanQueries;
        this.waitingGateScanRepository = waitingGateScanRepository;
    }

    /** Decides about scans one after the other; each decision is durable before the next scan. The answers have the same order. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    public List<Answer> scan(String gate, List<GateScanInput> scans) {
        if (scans.size() > GateScanInput.SCANS_MAX) {
            throw new IllegalArgumentException(scans.size() + " scans at once");
        }
        SignedInUser who = unitOfWork.user();
        OrganisationParties self = partFactCollector.self(who.organisation());
        List<Answer> answers = new ArrayList<>();
        Map<String, Code> codes = gateScanReader.readCodes(
                who.organisation(), scans.stream().map(GateScanInput::seen).toList());
        for (GateScanInput scan : scans) {
            AskedScan asked =
                    new AskedScan(who, self, scan, clientId(scan), Optional.ofNullable(codes.get(scan.seen())));
            // the facts are read before the gate is locked, so that other scans wait only while this decision is
            // written
            SeenAtGate seen = databases.inTransaction(who.organisation(), () -> gateScanReader.look(gate, asked));
            MovementRuleResult ofRules = ruling(who.organisation(), seen);
            Answer answer = databases.inTransaction(
                    who.organisation(),
                    () -> gateForScanQueries
                            .lockGate(gate)
                            .map(held -> gateScanJudge.decideOnce(held, asked, seen, ofRules))
                            .orElseGet(NoGate::new));
            answers.add(named(answer, partFactCollector.names(who.organisation(), seen.products())));
        }
        return answers;
    }

    private static Answer named(Answer answer, String names) {
        return switch (answer) {
            case Decided decided -> decided.naming(names);
            case MeasurementsAsked asked ->
                new MeasurementsAsked(asked.clientId(), asked.item(), asked.specification(), names, asked.unreadable());
            case NoGate none -> none;
        };
    }

    private MovementRuleResult ruling(OrganisationId self, SeenAtGate seen) {
        return seen.receipt()
                .map(receipt -> partFactCollector.judge(self, receipt))
                .orElse(MovementRuleResult.of(List.of()));
    }

    /** Judges those of these scans whose records have come. A good part is not accepted until it is fetched from among the others and scanned. */
    void judgeAgain(OrganisationId organisation, List<WaitingGateScanRepository.WaitingScan> scans) {
        OrganisationParties self = partFactCollector.self(organisation);
        Map<String, Code> codes = gateScanReader.readCodes(
                organisation,
                scans.stream().map(WaitingGateScanRepository.WaitingScan::seen).toList());
        scans.stream().filter(waiting -> codes.containsKey(waiting.seen())).forEach(waiting -> {
            AskedScan asked = new AskedScan(
                    new SignedInUser(waiting.accountId(), organisation.value(), "JiTrace", "", Set.of(Role.CLERK)),
                    self,
                    GateScanInput.putAside(waiting.seen()),
                    unitOfWork.newId(),
                    Optional.ofNullable(codes.get(waiting.seen())));
            SeenAtGate seen = databases.inTransaction(organisation, () -> gateScanReader.look(waiting.gateId(), asked));
            if (!seen.part().isEmpty() && !seen.lacksRecord()) {
                MovementRuleResult ofRules = ruling(organisation, seen);
                databases.inTransaction(
                        organisation,
                        () -> gateForScanQueries
                                .lockGate(waiting.gateId())
                                .filter(gate -> gatePartStateRepository
                                        .complete(seen.part(), seen.height())
                                        .getFirst()
                                        .isUndecided())
                                .filter(gate -> waitingGateScanRepository.remove(waiting.seenHash()))
                                .map(gate -> gateScanJudge.decide(gate, asked, seen, ofRules) instanceof Decided)
                                .orElseGet(() -> waitingGateScanRepository.remove(waiting.seenHash())));
            }
        });
    }

    private String clientId(GateScanInput scan) {
        return scan.clientId().orElseGet(() -> unitOfWork.newId());
    }
}
