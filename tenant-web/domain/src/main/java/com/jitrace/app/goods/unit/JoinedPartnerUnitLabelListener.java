package com.jitrace.app.goods.unit;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.partner.ListedPartnerJoinedEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.ShipStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Copies the labels of the units that were shipped to a listed partner, once it has an organisation. */
@ApplicationScoped
class JoinedPartnerUnitLabelListener implements DomainEventListener {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final Outbox outbox;
    private final ShippedUnitLabelCopier shippedUnitLabelCopier;
    private final UnitRepository unitRepository;

    @Inject
    JoinedPartnerUnitLabelListener(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            Outbox outbox,
            ShippedUnitLabelCopier shippedUnitLabelCopier,
            UnitRepository unitRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.outbox = outbox;
        this.shippedUnitLabelCopier = shippedUnitLabelCopier;
        this.unitRepository = unitRepository;
    }

    @Override
    public String name() {
        return "labels-of-joined-partners";
    }

    @Override
    public Set<String> types() {
        return Set.of(ListedPartnerJoinedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        PartyId party = new PartyId(event.as(ListedPartnerJoinedEvent.class).party());
        // such a shipment may have been submitted before there was anybody to deliver its labels to
        boolean pending = databases.readOnly(brand, () -> outbox.onTheirWay(List.of())).stream()
                .flatMap(row -> row.statements().stream())
                .anyMatch(statement ->
                        statement instanceof ShipStatement ship && ship.to().equals(party.value()));
        databases.readOnly(brand, () -> unitRepository.onTheWayTo(party)).stream()
                .collect(Collectors.groupingBy(
                        unit -> unit.custody().custodian(), Collectors.mapping(PackedUnit::id, Collectors.toList())))
                .forEach((sender, units) -> organisationDirectory
                        .partyById(sender)
                        .ifPresent(from -> shippedUnitLabelCopier.copy(from.organisation(), units, party)));
        return pending ? Result.TRY_LATER : Result.DONE;
    }
}
