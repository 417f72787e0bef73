package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.Identifier;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalHandler;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.approval.ApprovalRequestContent;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.supply.decision.GateDecision;
import com.jitrace.app.supply.decision.GatePartStatus;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.GateScanFacts;
import com.jitrace.app.supply.decision.SpecificationDeviation;
import com.jitrace.app.supply.gate.GatePartNumberCoverage;
import com.jitrace.app.supply.gate.GatePartNumberRepository;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.supply.gate.ReceivingGateRepository;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/**
 * Lets a part or a whole unit in that a gate did not accept: one user requests it with a reason, and an administrator decides who neither requested nor scanned it.
 * Only some reasons can be overruled, never those that come from the code, the chain or an authorisation.
 */
@ApplicationScoped
public class GateOverrideService implements ApprovalHandler {
    static final String KIND = "receiving.override";
    private static final int FINDINGS_SHOWN_MAX = 5;

    public sealed interface Asking permits Asked, NotAsked {}

    /** The request waits for an administrator. */
    public record Asked(String approvalId) implements Asking {}

    /**
     * No request was made.
     *
     * @param code key of the text that says why
     */
    public record NotAsked(String code) implements Asking {}

    private final Databases databases;
    private final PartFactCollector partFactCollector;
    private final GateDecisionLog gateDecisionLog;
    private final ApprovalService approvalService;
    private final CurrentUser user;
    private final ProductRepository productRepository;
    private final GatePartNumberRepository gatePartNumberRepository;
    private final ReceivingGateRepository receivingGateRepository;
    private final GateForScanQueries gateForScanQueries;
    private final GateScanRepository gateScanRepository;
    private final UnitFactCollector unitFactCollector;

    @Inject
    GateOverrideService(
            Databases databases,
            PartFactCollector partFactCollector,
            GateDecisionLog gateDecisionLog,
            ApprovalService approvalService,
            CurrentUser user,
            ProductRepository productRepository,
            GatePartNumberRepository gatePartNumberRepository,
            ReceivingGateRepository receivingGateRepository,
            GateForScanQueries gateForScanQueries,
            GateScanRepository gateScanRepository,
            UnitFactCollector unitFactCollector) {
        this.unitFactCollector = unitFactCollector;
        this.databases = databases;
        this.partFactCollector = partFactCollector;
        this.gateDecisionLog = gateDecisionLog;
        this.approvalService = approvalService;
        this.user = user;
        this.productRepository = productRepository;
        this.gatePartNumberRepository = gatePartNumberRepository;
        this.receivingGateRepository = receivingGateRepository;
        this.gateForScanQueries = gateForScanQueries;
        this.gateScanRepository = gateScanRepository;
    }

    /**
     * Requests that the part of a decision is let in.
     *
     * @param words the reason, 1 to 300 characters
     */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    public Asking ask(String scan, String words) {
        if (!isReason(words)) {
            return new NotAsked("receiving.words");
        }
        SignedInUser who = user.required();
        OrganisationParties self = partFactCollector.self(who.organisation());
        return databases.inTransaction(who.organisation(), () -> {
            Optional<GateScan> stored = gateScanRepository.find(scan);
            if (stored.isEmpty()) {
                return new NotAsked("receiving.no-scan");
            }
            GateScan found = stored.get();
            Optional<String> trouble = trouble(self, found);
            if (trouble.isPresent()) {
                return new NotAsked(trouble.get());
            }
            CanonicalJson content = CanonicalJson.EMPTY
                    .with("brandParty", self.brandParty().value())
                    .with("parties", Identifier.values(self.parties()))
                    .with("scan", scan)
                    .with("words", words.strip())
                    .with(ApprovalRequest.WRONG, wrong(parts(self, found)));
            String subject = found.item()
                    .map(item -> item.ref() + "/" + item.index())
                    .orElseGet(() ->
                            unitFactCollector.label(found.unit().orElseThrow().id()));
            return new Asked(approvalService
                    .ask(new ApprovalRequestContent(KIND, subject, content))
                    .id());
        });
    }

    /** The same for a part (ref/index) that came out of an opened unit, and so has no decision of its own: its gate judges it first. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    public Asking askForPart(String goods, String words) {
        Matcher name = GateReturnService.PART.matcher(goods);
        if (!isReason(words) || !name.matches()) {
            return new NotAsked(name.matches() ? "receiving.words" : "receiving.no-scan");
        }
        OrganisationParties self = partFactCollector.self(user.required().organisation());
        Optional<GateScan> judged = databases.inTransaction(self.organisation(), () -> {
            receivingGateRepository.lockAll();
            return partFactCollector
                    .now(self, new BatchRef(name.group(1)), Integer.parseInt(name.group(2)))
                    .filter(part -> part.standing().state() == GatePartStatus.ASIDE)
                    .flatMap(part -> judge(self, part));
        });
        return judged.map(scan -> ask(scan.id(), words)).orElseGet(() -> new NotAsked("receiving.override-old"));
    }

    /** Stores the gate's decision about a part that lies there, if a second person can overrule it. */
    private Optional<GateScan> judge(OrganisationParties self, GatePartFacts part) {
        String gate =
                gateScanRepository.find(part.standing().scan()).orElseThrow().gateId();
        GateDecision decision = part.decision(gatePartNumberRepository.expectation(gate));
        return gateForScanQueries
                .lockGate(gate)
                .filter(open -> decision.isOverridable())
                .map(open -> gateDecisionLog.enter(
                        open,
                        self.brandParty(),
                        user.required(),
                        new GateDecisionLog.Entry(
                                gateDecisionLog.later(
                                        part.item().ref() + "/" + part.item().index(), ""),
                                Optional.of(part.item()),
                                decision,
                                List.of(part.becomes(GatePartStatus.ASIDE, decision.reasons())),
                                "",
                                "")));
    }

    private static boolean isReason(String words) {
        return !words.isBlank() && words.length() <= GateDecisionRecord.WORDS_CHARACTERS_MAX;
    }

    /** For the second person, in no language: the part number, and each deviating value with the specified one. */
    private String wrong(List<GatePartFacts> parts) {
        String values = parts.stream()
                .flatMap(part -> part.standing().findings().stream())
                .map(SpecificationDeviation::deviation)
                .map(one -> one.name() + " "
                        + (one.found().isEmpty() ? "–" : SpecificationCharacteristic.asDrawn(one.found()))
                        + " (" + SpecificationCharacteristic.asDrawn(one.expected()) + ")")
                .distinct()
                .limit(FINDINGS_SHOWN_MAX)
                .collect(Collectors.joining("; "));
        String name = (parts.size() > 1 ? parts.size() + " × " : "")
                + parts.stream()
                        .map(part -> part.item().product())
                        .distinct()
                        .map(product -> String.join("", productRepository.nameOf(product)))
                        .collect(Collectors.joining(" + "));
        return values.isEmpty() ? name : name + ", " + values;
    }

    /** Key of a text that says why this decision cannot be overruled now; empty when it can. */
    private Optional<String> trouble(OrganisationParties self, GateScan scan) {
        if (scan.goods().isEmpty() || !scan.judged().isOverridable()) {
            return Optional.of("receiving.override-never");
        }
        List<GatePartFacts> parts = parts(self, scan);
        GatePartNumberCoverage expected = gatePartNumberRepository.expectation(scan.gateId());
        List<GateRefusalReason> now = parts.stream()
                .flatMap(part -> (scan.unit().isPresent()
                                ? part.ownReasons(expected)
                                : part.decision(expected).reasons())
                        .stream())
                .distinct()
                .toList();
        if (parts.isEmpty() || parts.stream().anyMatch(part -> part.standing().state() != GatePartStatus.ASIDE)) {
            return Optional.of("receiving.override-old");
        }
        if (!now.stream().allMatch(GateRefusalReason::isOverridable)) {
            return Optional.of("receiving.override-never");
        }
        // a further scan with the same answer leaves the request valid; a new reason does not
        return scan.reasons().containsAll(now) ? Optional.empty() : Optional.of("receiving.override-old");
    }

    /** The decision's part as it stands now, or the parts of its unit while that lies unopened at the gate. */
    private List<GatePartFacts> parts(OrganisationParties self, GateScan scan) {
        return scan.item()
                .flatMap(item -> partFactCollector.now(self, item.ref(), item.index()))
                .map(List::of)
                .or(() -> scan.unit()
                        .flatMap(unit -> unitFactCollector.now(self, unit.id()))
                        .filter(unit -> unit.where() == GateScanFacts.Whereabouts.ARRIVING
                                && unit.foreign().isEmpty())
                        .map(GateUnitFacts::parts))
                .orElse(List.of());
    }

    @Override
    public String kind() {
        return KIND;
    }

    /** It concerns one delivery, and the line waits. */
    @Override
    public boolean needsRecentFactor() {
        return false;
    }

    @Override
    public Set<Role> deciders() {
        return Set.of(Role.BRAND_ADMIN);
    }

    /** A second person cannot overrule a rule for movements. */
    @Override
    public Optional<Hindered> check(SignedInUser decider, ApprovalRequest request) {
        OrganisationParties self = partFactCollector.self(decider.organisation());
        Optional<GateMovement> receipt = databases.inTransaction(self.organisation(), () -> {
            GateScan scan =
                    gateScanRepository.find(request.content().text("scan")).orElseThrow();
            return gateForScanQueries.movementAt(
                    scan.gateId(),
                    AuthorisableAct.RECEIVE,
                    scan.goods().orElseThrow().goods(),
                    parts(self, scan));
        });
        return receipt.flatMap(one -> partFactCollector.refusal(self.organisation(), one))
                .map(refusal -> new Hindered(refusal.code(), refusal.textArguments()));
    }

    @Override
    public Execution execute(SignedInUser decider, ApprovalRequest request) {
        CanonicalJson content = request.content();
        OrganisationParties self = new OrganisationParties(
                decider.organisation(),
                new PartyId(content.text("brandParty")),
                new HashSet<>(
                        content.texts("parties").stream().map(PartyId::new).toList()));
        receivingGateRepository.lockAll();
        GateScan scan = gateScanRepository.find(content.text("scan")).orElseThrow();
        Optional<ReceivingGate> gate = gateForScanQueries.lockGate(scan.gateId());
        if (gate.isEmpty()) {
            return new Hindered("receiving.no-gate", "");
        }
        if (scan.decidedBy().equals(decider.accountId())) {
            return new Hindered("receiving.override-own", "");
        }
        Optional<String> trouble = trouble(self, scan);
        if (trouble.isPresent()) {
            return new Hindered(trouble.get(), "");
        }
        GateScan entered = gateDecisionLog.enter(
                gate.get(),
                self.brandParty(),
                decider,
                new GateDecisionLog.Entry(
                        gateDecisionLog.later(scan.seen(), scan.measured()),
                        scan.goods(),
                        GateDecision.because(List.of()),
                        parts(self, scan).stream()
                                .map(part -> part.becomes(GatePartStatus.IN, List.of()))
                                .toList(),
                        content.text("words"),
                        scan.id()));
        return new Executed("submission:" + entered.outboxId());
    }
}
