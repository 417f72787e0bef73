package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.supply.decision.GateDecision;
import com.jitrace.app.supply.decision.GatePartStatus;
import com.jitrace.app.supply.decision.GateScanFacts;
import com.jitrace.app.supply.gate.GatePartNumberCoverage;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Judges a spare part as a gate would, because a workshop can get it straight from a supplier. Nothing is measured there, so no sample is taken. */
@ApplicationScoped
public class SparePartInspector {
    private final Databases databases;
    private final PartFactCollector partFactCollector;
    private final ReadModelQueries readModelQueries;
    private final Projector projector;

    @Inject
    SparePartInspector(
            Databases databases,
            PartFactCollector partFactCollector,
            ReadModelQueries readModelQueries,
            Projector projector) {
        this.databases = databases;
        this.partFactCollector = partFactCollector;
        this.readModelQueries = readModelQueries;
        this.projector = projector;
    }

    /** Empty for a part that may be built in, and for one that the brand has let in before. Call it outside transactions. */
    public Optional<MovementRefusal> refusal(IssuedItem spare) {
        projector.follow(spare.brand());
        OrganisationParties brand = partFactCollector.self(spare.brand());
        return databases
                .inTransaction(
                        spare.brand(),
                        () -> partFactCollector
                                .now(brand, spare.ref(), spare.index())
                                .filter(part -> !wasLetIn(brand, part)))
                .flatMap(part -> ofGate(part)
                        .or(() -> partFactCollector.refusal(
                                spare.brand(),
                                new GateMovement(
                                        AuthorisableAct.RECEIVE, "", part.item().goods(), List.of(part)))));
    }

    /** A gate also receives what it sends back, so a receipt counts only for a part that no gate has seen. */
    private boolean wasLetIn(OrganisationParties brand, GatePartFacts part) {
        if (part.standing().state() != GatePartStatus.UNSEEN) {
            return part.standing().state() == GatePartStatus.IN;
        }
        return readModelQueries.journey(part.item().ref(), part.item().index()).stream()
                .anyMatch(step -> brand.isOwn(step.author())
                        && (step.act().equals("receive")
                                || (!part.entered()
                                        && Set.of("commission", "release").contains(step.act()))));
    }

    private static Optional<MovementRefusal> ofGate(GatePartFacts part) {
        GatePartNumberCoverage expected =
                new GatePartNumberCoverage(Set.of(part.item().product()), Set.of());
        return GateDecision.of(part.allFacts().at(GateScanFacts.Whereabouts.ARRIVING), expected).reasons().stream()
                .findFirst()
                .map(reason -> new MovementRefusal("", "receiving.reason." + reason));
    }
}
