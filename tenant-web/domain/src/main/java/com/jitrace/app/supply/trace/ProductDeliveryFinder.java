package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.despatch.DespatchRepository;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.link.SupplyShipment;
import com.jitrace.app.supply.link.SupplyShipmentRepository;
import com.jitrace.app.supply.part.PartMakerQueries;
import com.jitrace.app.sync.readmodel.MovementStepQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the customers of the signed-in organisation's goods. It reads only its own shipments, so it never learns a customer's customer. */
@ApplicationScoped
class ProductDeliveryFinder {
    /** Some items of a batch, as a bit for each, and how they left. */
    record DeliveredItems(BitSet items, ProductDelivery delivery) {}

    private record Shipment(BitSet items, PartyId party, String order, String despatch, long shippedAt) {}

    private final UnitOfWork unitOfWork;
    private final OrganisationDirectory organisationDirectory;
    private final MovementStepQueries movementStepQueries;
    private final DespatchRepository despatchRepository;
    private final SupplyShipmentRepository supplyShipmentRepository;
    private final PartMakerQueries partMakerQueries;
    private final PartyNameLookup partyNameLookup;

    @Inject
    ProductDeliveryFinder(
            UnitOfWork unitOfWork,
            OrganisationDirectory organisationDirectory,
            MovementStepQueries movementStepQueries,
            DespatchRepository despatchRepository,
            SupplyShipmentRepository supplyShipmentRepository,
            PartMakerQueries partMakerQueries,
            PartyNameLookup partyNameLookup) {
        this.unitOfWork = unitOfWork;
        this.organisationDirectory = organisationDirectory;
        this.movementStepQueries = movementStepQueries;
        this.despatchRepository = despatchRepository;
        this.supplyShipmentRepository = supplyShipmentRepository;
        this.partMakerQueries = partMakerQueries;
        this.partyNameLookup = partyNameLookup;
    }

    /** Those of these items that are with a customer, by their last shipment. Call it outside transactions. */
    List<DeliveredItems> find(BatchRef ref, BitSet items) {
        List<PartyId> ownParties =
                organisationDirectory.partyIds(unitOfWork.user().organisation());
        BitSet open = (BitSet) items.clone();
        List<Shipment> supplies = unitOfWork.readOnly(() -> supplies(ref, open));
        List<Shipment> shipments =
                open.isEmpty() ? List.of() : unitOfWork.readOnly(() -> shipments(ref, open, ownParties));
        Map<PartyId, String> names = new HashMap<>();
        return Stream.concat(supplies.stream(), shipments.stream())
                .map(one -> new DeliveredItems(
                        one.items(),
                        new ProductDelivery(
                                names.computeIfAbsent(
                                        one.party(),
                                        party -> ownParties.contains(party)
                                                ? brandOf(party)
                                                : partyNameLookup.of(party)),
                                one.order(),
                                one.despatch(),
                                one.shippedAt())))
                .toList();
    }

    /** A supply names the sender's own party at its customer. */
    private String brandOf(PartyId ownParty) {
        return organisationDirectory
                .partyById(ownParty)
                .flatMap(party -> organisationDirectory.find(party.tenant()))
                .map(Organisation::name)
                .orElseThrow();
    }

    /** Goods that another brand got under their own codes, which the chain has as a sale. They are taken out of the open items. */
    private List<Shipment> supplies(BatchRef ref, BitSet open) {
        List<Shipment> found = new ArrayList<>();
        for (SupplyShipmentRepository.SupplyLine line :
                supplyShipmentRepository.ofBatch(ref).reversed()) {
            SupplyShipment supply = supplyShipmentRepository.get(line.shipment());
            BitSet some = line.pairs().originalsOf(line.pairs().standInsOf(open::get));
            if (!some.isEmpty() && supply.getStage() != SupplyShipment.SupplyStage.FAILED) {
                open.andNot(some);
                found.add(new Shipment(
                        some,
                        supply.getParty(),
                        String.join(", ", supply.advice().orders()),
                        supply.advice().despatch(),
                        supply.getSentAt().toEpochMilli()));
            }
        }
        return found;
    }

    /** A supplier that got its own parts back is no customer. */
    private List<Shipment> shipments(BatchRef ref, BitSet open, List<PartyId> ownParties) {
        PartyId supplier = partMakerQueries.drawerOf(ref).orElse(PartyId.NONE);
        Map<String, Optional<DespatchAdvice>> papers = new HashMap<>();
        List<Shipment> found = new ArrayList<>();
        for (MovementStepQueries.Departure step : movementStepQueries.departures(ref, open, ownParties)) {
            BitSet some = new BitSet();
            open.get(step.firstIndex(), step.lastIndex() + 1).stream()
                    .forEach(offset -> some.set(step.firstIndex() + offset));
            open.clear(step.firstIndex(), step.lastIndex() + 1);
            if (!some.isEmpty() && !step.toParty().isEmpty() && !step.toParty().equals(supplier)) {
                Optional<DespatchAdvice> advice = papers.computeIfAbsent(step.entry(), despatchRepository::adviceOf);
                found.add(new Shipment(
                        some,
                        step.toParty(),
                        advice.map(DespatchAdvice::order).orElse(""),
                        advice.map(DespatchAdvice::despatch).orElse(""),
                        step.happenedAt()));
            }
        }
        return found;
    }
}
