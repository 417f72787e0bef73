package com.jitrace.app.supply.link;

import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.goods.supplied.Pairing;
import com.jitrace.app.goods.supplied.SupplyLinkQueries;
import com.jitrace.app.goods.supplied.SupplyLinksChanged;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.hold.StandardWords;
import com.jitrace.app.supply.part.DrawingStandIns;
import com.jitrace.app.supply.receiving.HoldingParts;
import com.jitrace.app.supply.registration.RegisteringStandIns;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Begins and ends pairs in the databases of maker and customer. Each method can be repeated after a crash between the two. */
@ApplicationScoped
class LinkingItems {
    private final UnitOfWork unitOfWork;
    private final SuppliedOriginals originals;
    private final DrawingStandIns drawing;
    private final HoldingParts holding;
    private final Events events;
    private final RegisteringStandIns registering;
    private final SupplyLinkQueries supplyLinkQueries;
    private final SupplyShipmentRepository supplyShipmentRepository;

    @Inject
    LinkingItems(
            UnitOfWork unitOfWork,
            SuppliedOriginals originals,
            DrawingStandIns drawing,
            HoldingParts holding,
            Events events,
            RegisteringStandIns registering,
            SupplyLinkQueries supplyLinkQueries,
            SupplyShipmentRepository supplyShipmentRepository) {
        this.registering = registering;
        this.unitOfWork = unitOfWork;
        this.originals = originals;
        this.drawing = drawing;
        this.holding = holding;
        this.events = events;
        this.supplyLinkQueries = supplyLinkQueries;
        this.supplyShipmentRepository = supplyShipmentRepository;
    }

    /** A part that the customer has sent back is held when it comes again, because its new stand-in has none of the gate's findings. */
    Optional<Refusal> link(Party supplier, List<Pairing> all) {
        Pieces again = all.stream()
                .map(pairs ->
                        unitOfWork.inDatabaseOf(originals.batch(pairs.ref()).brand(), () -> {
                            supplyLinkQueries.add(supplier.id(), pairs);
                            return Pieces.of(
                                    pairs.standInRef(), supplyLinkQueries.sentBackBefore(supplier.id(), pairs));
                        }))
                .reduce(Pieces.NONE, Pieces::or);
        return drawing.draw(
                supplier,
                all.stream()
                        .map(pairs -> originals.labels(supplier.tenant(), pairs))
                        .toList(),
                () -> holding.holdFor(supplier.id(), again, StandardWords.SENT_BACK_BEFORE.stored()));
    }

    /** The rows of the customer's outbox. */
    List<Long> issues(Party supplier, List<Pairing> all) {
        return drawing.issues(supplier, all.stream().map(Pairing::standInRef).toList());
    }

    /** For stand-ins that the chain has. Returns the rows of the sender's outbox; none if it may not register them. */
    List<Long> register(Pairing pairs, PlaceInput where) {
        change(pairs, links -> links.markIssued(pairs));
        return registering.register(originals.batch(pairs.standInRef()), originals.data(pairs), where);
    }

    void unlink(Party supplier, SupplyShipmentRepository.SupplyLine line) {
        Pairing pairs = line.pairs();
        change(pairs, links -> links.storeTakenBack(pairs, line.cameBack()));
        drawing.cancel(supplier, pairs.standInRef(), pairs.takenBack());
        unitOfWork.inDatabaseOf(supplier.organisation(), () -> {
            supplyShipmentRepository.unlinked(line);
            return true;
        });
    }

    private void change(Pairing pairs, Consumer<SupplyLinkQueries> change) {
        unitOfWork.inDatabaseOf(originals.batch(pairs.ref()).brand(), () -> {
            change.accept(supplyLinkQueries);
            events.publish(new SupplyLinksChanged(unitOfWork.newId(), pairs.ref()));
            return true;
        });
    }
}
