package com.jitrace.app.supply.link;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.supplied.StandInItemMapping;
import com.jitrace.app.goods.supplied.SupplyLinkRepository;
import com.jitrace.app.goods.supplied.SupplyLinksChangedEvent;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.hold.StandardHoldReasons;
import com.jitrace.app.supply.part.StandInItemIssuer;
import com.jitrace.app.supply.receiving.PartHoldService;
import com.jitrace.app.supply.registration.SuppliedItemStandInRegistrar;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Begins and ends pairs in the databases of maker and customer. Each method can be repeated after a crash between the two. */
@ApplicationScoped
class SupplyItemLinker {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final SupplierItemReader supplierItemReader;
    private final StandInItemIssuer standInItemIssuer;
    private final PartHoldService partHoldService;
    private final EventPublisher eventPublisher;
    private final SuppliedItemStandInRegistrar suppliedItemStandInRegistrar;
    private final SupplyLinkRepository supplyLinkRepository;
    private final SupplyShipmentRepository supplyShipmentRepository;

    @Inject
    SupplyItemLinker(
            UnitOfWork unitOfWork,
            Databases databases,
            SupplierItemReader supplierItemReader,
            StandInItemIssuer standInItemIssuer,
            PartHoldService partHoldService,
            EventPublisher eventPublisher,
            SuppliedItemStandInRegistrar suppliedItemStandInRegistrar,
            SupplyLinkRepository supplyLinkRepository,
            SupplyShipmentRepository supplyShipmentRepository) {
        this.suppliedItemStandInRegistrar = suppliedItemStandInRegistrar;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.supplierItemReader = supplierItemReader;
        this.standInItemIssuer = standInItemIssuer;
        this.partHoldService = partHoldService;
        this.eventPublisher = eventPublisher;
        this.supplyLinkRepository = supplyLinkRepository;
        this.supplyShipmentRepository = supplyShipmentRepository;
    }

    /** A part that the customer has sent back is held when it comes again, because its new stand-in has none of the gate's findings. */
    Optional<MovementRefusal> link(Party supplier, List<StandInItemMapping> all) {
        ItemSet again = all.stream()
                .map(pairs -> databases.inTransaction(
                        supplierItemReader.batch(pairs.ref()).brand(), () -> {
                            supplyLinkRepository.add(supplier.id(), pairs);
                            return ItemSet.of(
                                    pairs.standInRef(), supplyLinkRepository.sentBackBefore(supplier.id(), pairs));
                        }))
                .reduce(ItemSet.NONE, ItemSet::or);
        return standInItemIssuer.draw(
                supplier,
                all.stream()
                        .map(pairs -> supplierItemReader.labels(supplier.tenant(), pairs))
                        .toList(),
                () -> partHoldService.holdFor(
                        supplier.id().value(), again, StandardHoldReasons.SENT_BACK_BEFORE.stored()));
    }

    /** The rows of the customer's outbox. */
    List<Long> issues(Party supplier, List<StandInItemMapping> all) {
        return standInItemIssuer.issues(
                supplier, all.stream().map(StandInItemMapping::standInRef).toList());
    }

    /** For stand-ins that the chain has. Returns the rows of the sender's outbox; none if it may not register them. */
    List<Long> register(StandInItemMapping pairs, PlaceInput where) {
        change(pairs, links -> links.markIssued(pairs));
        return suppliedItemStandInRegistrar.register(
                supplierItemReader.batch(pairs.standInRef()), supplierItemReader.data(pairs), where);
    }

    void unlink(Party supplier, SupplyShipmentRepository.SupplyLine line) {
        StandInItemMapping pairs = line.pairs();
        change(pairs, links -> links.storeTakenBack(pairs, line.cameBack()));
        standInItemIssuer.cancel(supplier, pairs.standInRef(), pairs.takenBack());
        databases.inTransaction(supplier.organisation(), () -> {
            supplyShipmentRepository.unlinked(line);
            return true;
        });
    }

    private void change(StandInItemMapping pairs, Consumer<SupplyLinkRepository> change) {
        databases.inTransaction(supplierItemReader.batch(pairs.ref()).brand(), () -> {
            change.accept(supplyLinkRepository);
            eventPublisher.publish(
                    new SupplyLinksChangedEvent(unitOfWork.newId(), pairs.ref().value()));
            return true;
        });
    }
}
