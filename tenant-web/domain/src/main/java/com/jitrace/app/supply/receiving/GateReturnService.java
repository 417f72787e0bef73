package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.decision.GateDecision;
import com.jitrace.app.supply.decision.GatePartItem;
import com.jitrace.app.supply.decision.GatePartStatus;
import com.jitrace.app.supply.decision.GatePartUnit;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.GateScanFacts;
import com.jitrace.app.supply.decision.GateScannedGoods;
import com.jitrace.app.supply.gate.GatePartNumberCoverage;
import com.jitrace.app.supply.gate.GatePartNumberRepository;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.supply.gate.ReceivingGateRepository;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends back what lies at a gate, and opens units. Each is a further decision, with the person's name. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
public class GateReturnService {
    static final Pattern PART = Pattern.compile("([0-9A-Z]{5})/([0-9]{1,8})");
    private static final NotCleared GONE = new NotCleared("receiving.not-lying");

    public sealed interface Outcome permits Cleared, NotCleared {}

    /** The numbers of parts that came in and that did not. */
    public record Cleared(int in, int out) implements Outcome {}

    /** Nothing was changed. */
    public record NotCleared(MovementRefusal refusal) implements Outcome {
        public NotCleared(String code) {
            this(new MovementRefusal("", code));
        }

        public String code() {
            return refusal.code();
        }
    }

    /** A part or unit at a gate. */
    private record WaitingGoods(GateScannedGoods arrival, List<GatePartFacts> parts) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final PartFactCollector partFactCollector;
    private final UnitFactCollector unitFactCollector;
    private final GateDecisionLog gateDecisionLog;
    private final GatePartNumberRepository gatePartNumberRepository;
    private final ReceivingGateRepository receivingGateRepository;
    private final GatePartStateRepository gatePartStateRepository;
    private final GateSampler gateSampler;
    private final LotInspector lotInspector;

    @Inject
    GateReturnService(
            UnitOfWork unitOfWork,
            Databases databases,
            ReadModelQueries readModelQueries,
            PartFactCollector partFactCollector,
            UnitFactCollector unitFactCollector,
            GateDecisionLog gateDecisionLog,
            GatePartNumberRepository gatePartNumberRepository,
            ReceivingGateRepository receivingGateRepository,
            GatePartStateRepository gatePartStateRepository,
            GateSampler gateSampler,
            LotInspector lotInspector) {
        this.lotInspector = lotInspector;
        this.gateSampler = gateSampler;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.partFactCollector = partFactCollector;
        this.unitFactCollector = unitFactCollector;
        this.gateDecisionLog = gateDecisionLog;
        this.gatePartNumberRepository = gatePartNumberRepository;
        this.receivingGateRepository = receivingGateRepository;
        this.gatePartStateRepository = gatePartStateRepository;
    }

    /**
     * Ships goods back to their sender.
     *
     * @param goods a part as ref/index, or the id of a unit
     * @param words the reason, 1 to 300 characters, which the sender reads
     */
    public Outcome sendBack(String goods, String words) {
        if (words.isBlank() || words.length() > GateDecisionRecord.WORDS_CHARACTERS_MAX) {
            return new NotCleared("receiving.words");
        }
        OrganisationParties self = partFactCollector.self(unitOfWork.user().organisation());
        Optional<MovementRefusal> refusal = refusal(self, AuthorisableAct.SHIP, () -> waiting(self, goods));
        if (refusal.isPresent()) {
            return new NotCleared(refusal.get());
        }
        return databases.inTransaction(self.organisation(), () -> {
            receivingGateRepository.lockAll();
            return waiting(self, goods)
                    .map(found -> sendBack(self, found.arrival(), found.parts(), words))
                    .orElse(GONE);
        });
    }

    private Optional<WaitingGoods> waiting(OrganisationParties self, String goods) {
        Matcher name = PART.matcher(goods);
        if (name.matches()) {
            return partFactCollector
                    .now(self, new BatchRef(name.group(1)), Integer.parseInt(name.group(2)))
                    .filter(part -> part.facts().where() != GateScanFacts.Whereabouts.ARRIVING_IN_UNIT)
                    .filter(part -> lies(part) && !isBuiltIn(part))
                    .map(part -> new WaitingGoods(part.item(), List.of(part.loose())));
        }
        return unitFactCollector
                .now(self, goods)
                .filter(GateReturnService::lies)
                .map(unit -> new WaitingGoods(
                        new GatePartUnit(unit.id(), unit.parts().size(), List.of()), unit.parts()));
    }

    /** Asks the rules for movements, before the gates are locked. */
    private Optional<MovementRefusal> refusal(
            OrganisationParties self, AuthorisableAct act, Supplier<Optional<WaitingGoods>> find) {
        Optional<GateMovement> movement = databases.inTransaction(
                self.organisation(),
                () -> find.get()
                        .map(found -> new GateMovement(
                                act,
                                gatePartStateRepository.gate(found.parts()).region(),
                                found.arrival().goods(),
                                found.parts())));
        return movement.flatMap(one -> partFactCollector.refusal(self.organisation(), one));
    }

    private boolean isBuiltIn(GatePartFacts part) {
        return !readModelQueries
                .state(part.item().ref(), part.item().index())
                .status()
                .equals(ItemState.RELEASED);
    }

    static boolean lies(GatePartFacts part) {
        return part.isArriving()
                ? part.standing().state() != GatePartStatus.UNSEEN
                : part.facts().where() == GateScanFacts.Whereabouts.HERE
                        && part.standing().reasons().contains(GateRefusalReason.PUT_ASIDE);
    }

    private static boolean lies(GateUnitFacts unit) {
        return unit.where() == GateScanFacts.Whereabouts.ARRIVING
                ? unit.parts().stream().anyMatch(GateReturnService::lies)
                : unit.where() == GateScanFacts.Whereabouts.HERE
                        && !unit.parts().isEmpty()
                        && unit.parts().stream().allMatch(part -> !part.isArriving() && lies(part));
    }

    private Outcome sendBack(
            OrganisationParties self, GateScannedGoods arrival, List<GatePartFacts> parts, String words) {
        if (parts.getFirst().sender().isEmpty()) {
            return new NotCleared("receiving.no-sender");
        }
        lotInspector.sentBack(parts);
        List<GatePartFacts> gone = parts.stream()
                .map(part -> part.standing().sample() == GatePartState.Sample.PASSED
                        ? part.with(part.standing().with(GatePartState.Sample.NONE))
                        : part)
                .map(part -> part.becomes(
                        GatePartStatus.RETURNED,
                        GateDecision.because(part.standing().lasting())
                                .and(List.of(GateRefusalReason.SENT_BACK))
                                .reasons()))
                .toList();
        gateDecisionLog.enter(
                gatePartStateRepository.gate(parts),
                self.brandParty(),
                unitOfWork.user(),
                new GateDecisionLog.Entry(
                        gateDecisionLog.later(name(arrival), ""),
                        Optional.of(arrival),
                        GateDecision.because(List.of(GateRefusalReason.SENT_BACK)),
                        gone,
                        words.strip(),
                        parts.getFirst().standing().scan()));
        return new Cleared(0, parts.size());
    }

    /** Opens a unit that was put aside. Its good parts come in if their sample is measured; all others stay at the gate, loose. */
    public Outcome open(String unit) {
        OrganisationParties self = partFactCollector.self(unitOfWork.user().organisation());
        Optional<MovementRefusal> refusal = refusal(self, AuthorisableAct.RECEIVE, () -> waiting(self, unit));
        if (refusal.isPresent()) {
            return new NotCleared(refusal.get());
        }
        return databases.inTransaction(self.organisation(), () -> {
            receivingGateRepository.lockAll();
            return unitFactCollector
                    .now(self, unit)
                    .filter(found -> found.where() == GateScanFacts.Whereabouts.ARRIVING && lies(found))
                    .map(found -> open(self, found))
                    .orElse(GONE);
        });
    }

    private Outcome open(OrganisationParties self, GateUnitFacts found) {
        ReceivingGate gate = gatePartStateRepository.gate(found.parts());
        GateSampler.AtGate sample = gateSampler.at(gate);
        GateUnitFacts unit = found.with(sample.withStops(found.parts()));
        if (gate.isClosed()) {
            return new NotCleared("receiving.no-gate");
        }
        // afterwards this organisation is the sender, so the real sender's authorisation counts now
        if (!unit.foreign().isEmpty()
                || unit.parts().stream().anyMatch(part -> !part.facts().authorisedNow())) {
            return new NotCleared("receiving.open-never");
        }
        GatePartNumberCoverage expected = gatePartNumberRepository.expectation(gate.id());

        List<GatePartFacts> good = unit.good(expected);
        boolean in = !good.isEmpty() && sample.missing(good) == 0;
        if (in) {
            sample.count(good);
        } else if (unit.parts().getFirst().entered() && sample.isOneLotOfPieces(unit.parts())) {
            // the pieces have no labels, so they could never be scanned one by one
            return new NotCleared("receiving.open-lot");
        }
        List<GatePartFacts> parts = unit.parts().stream()
                .map(part -> {
                    List<GateRefusalReason> own = part.ownReasons(expected);
                    if (!own.isEmpty()) {
                        return part.loose().becomes(GatePartStatus.ASIDE, own);
                    }
                    return in
                            ? part.becomes(GatePartStatus.IN, own)
                            : part.loose().becomes(GatePartStatus.FETCH, own);
                })
                .toList();
        GatePartUnit arrival = unit.arrival(expected);
        gateDecisionLog.enter(
                gate,
                self.brandParty(),
                unitOfWork.user(),
                new GateDecisionLog.Entry(
                        gateDecisionLog.later(name(arrival), ""),
                        Optional.of(arrival),
                        GateDecision.because(in ? List.of() : List.of(GateRefusalReason.OPENED)),
                        parts,
                        "",
                        ""));
        return in ? new Cleared(good.size(), parts.size() - good.size()) : new Cleared(0, parts.size());
    }

    private String name(GateScannedGoods arrival) {
        return switch (arrival) {
            case GatePartItem item -> item.ref() + "/" + item.index();
            case GatePartUnit unit -> unitFactCollector.label(unit.id());
        };
    }
}
