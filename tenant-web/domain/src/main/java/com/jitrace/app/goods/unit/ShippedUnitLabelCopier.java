package com.jitrace.app.goods.unit;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.app.sync.outbox.PreSubmitDataTransfer;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Copies the labels of shipped units to the addressee before the shipment can reach the chain, so that a crash cannot lose them. */
@ApplicationScoped
public class ShippedUnitLabelCopier implements PreSubmitDataTransfer {
    private record Leg(OrganisationId source, PartyId addressee) {}

    private final UnitLabelRepository unitLabelRepository;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final OutboxRepository outboxRepository;
    private final UnitRepository unitRepository;

    @Inject
    ShippedUnitLabelCopier(
            UnitLabelRepository unitLabelRepository,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            OutboxRepository outboxRepository,
            UnitRepository unitRepository) {
        this.unitRepository = unitRepository;
        this.outboxRepository = outboxRepository;
        this.organisationDirectory = organisationDirectory;
        this.databases = databases;
        this.unitLabelRepository = unitLabelRepository;
    }

    @Override
    public boolean concerns(Statement statement) {
        return statement instanceof ShipStatement ship && ship.goods() instanceof EventGoods.OfUnit;
    }

    @Override
    public void deliver(OrganisationId from, OrganisationId tenant, List<Statement> statements) {
        Map<Leg, List<String>> unitsByLeg = new LinkedHashMap<>();
        for (Statement statement : statements) {
            if (statement instanceof ShipStatement ship && ship.goods() instanceof EventGoods.OfUnit unit) {
                // when a brand orders a partner's stock away, only that partner knows the cases that it has packed
                Stream.concat(
                                Stream.of(from),
                                ship
                                        .from()
                                        .map(PartyId::new)
                                        .flatMap(organisationDirectory::partyById)
                                        .map(Party::organisation)
                                        .stream())
                        .distinct()
                        .forEach(source -> unitsByLeg
                                .computeIfAbsent(new Leg(source, new PartyId(ship.to())), first -> new ArrayList<>())
                                .add(unit.unit()));
            }
        }
        unitsByLeg.forEach((leg, units) -> copy(leg.source(), units, leg.addressee()));
    }

    /** Copies the SSCCs of shipped units, and of the units inside them, to the addressee. */
    void copy(OrganisationId sender, List<String> sent, PartyId toParty) {
        List<UnitLabel> known = databases.inTransaction(
                sender,
                () -> unitLabelRepository.findAll(ShippedContents.of(outboxRepository, unitRepository, sent)
                        .units()));
        if (known.isEmpty()) {
            return;
        }
        organisationDirectory
                .partyById(toParty)
                .ifPresent(party -> databases.inTransaction(party.organisation(), () -> {
                    known.forEach(label -> unitLabelRepository.keepOfSender(label.unitId(), label.sscc()));
                    return true;
                }));
    }
}
