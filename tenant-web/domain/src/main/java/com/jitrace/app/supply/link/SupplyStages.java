package com.jitrace.app.supply.link;

import com.jitrace.app.goods.code.BatchRefs;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.goods.supplied.Pairing;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.link.SupplyShipment.SupplyStage;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.app.sync.outbox.OutboxRow;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Takes a supply of the signed-in sender from one stage to the next. A refusal at any stage undoes the sale. */
@ApplicationScoped
class SupplyStages {
    private final UnitOfWork unitOfWork;
    private final BatchRefs refs;
    private final SupplyPermissionService permissions;
    private final LinkingItems linking;
    private final ShippingStandIns shipping;
    private final UndoingSupplies undoing;
    private final SupplyShipmentRepository supplyShipmentRepository;
    private final OutboxRepository outboxRepository;

    @Inject
    SupplyStages(
            UnitOfWork unitOfWork,
            BatchRefs refs,
            SupplyPermissionService permissions,
            LinkingItems linking,
            ShippingStandIns shipping,
            UndoingSupplies undoing,
            SupplyShipmentRepository supplyShipmentRepository,
            OutboxRepository outboxRepository) {
        this.unitOfWork = unitOfWork;
        this.refs = refs;
        this.permissions = permissions;
        this.linking = linking;
        this.shipping = shipping;
        this.undoing = undoing;
        this.supplyShipmentRepository = supplyShipmentRepository;
        this.outboxRepository = outboxRepository;
    }

    /** False while it waits for the chain. */
    boolean advance(SupplyShipment shipment, Party supplier) {
        List<OutboxRow> awaited = unitOfWork.readDatabaseOf(
                shipment.stage() == SupplyStage.ISSUING ? supplier.tenant() : supplier.organisation(),
                () -> shipment.awaitedRows().stream()
                        .flatMap(id ->
                                Stream.ofNullable(outboxRepository.find(id).orElse(null)))
                        .filter(row -> row.state() != OutboxRow.State.FINAL)
                        .toList());
        if (awaited.stream().anyMatch(row -> row.state() != OutboxRow.State.REFUSED)) {
            return false;
        } else if (awaited.isEmpty()) {
            nextStage(shipment, supplier)
                    .ifPresent(
                            refusal -> undoing.fail(shipment, permissions.customerName(supplier), refusal::sentence));
        } else {
            undoing.fail(shipment, permissions.customerName(supplier), awaited.getFirst()::advice);
        }
        return true;
    }

    private Optional<Refusal> nextStage(SupplyShipment shipment, Party supplier) {
        List<SupplyShipmentRepository.SupplyLine> lines =
                unitOfWork.inTransaction(() -> supplyShipmentRepository.linesOf(shipment));
        List<Pairing> all =
                lines.stream().map(SupplyShipmentRepository.SupplyLine::pairs).toList();
        return switch (shipment.stage()) {
            case SELLING -> takenBack(all).or(() -> nameStandIns(shipment, lines));
            case DRAWING -> link(shipment, supplier, all);
            case ISSUING -> register(shipment, all);
            case REGISTERING -> takenBack(all).or(() -> shipping.ship(shipment, supplier, all));
            case SHIPPING -> reach(shipment, SupplyStage.SHIPPED, List.of());
            case SHIPPED, FAILED -> Optional.empty();
        };
    }

    /** The codes leave here, so the rights are checked once more. */
    private Optional<Refusal> link(SupplyShipment shipment, Party supplier, List<Pairing> all) {
        List<String> batches = all.stream().map(Pairing::ref).toList();
        return permissions
                .partnershipRefusal(supplier)
                .or(() ->
                        permissions.consentRefusals(supplier, batches).stream().findFirst())
                .or(() -> linking.link(supplier, all))
                .or(() -> {
                    permissions.noteSupply(supplier, batches);
                    return reach(shipment, SupplyStage.ISSUING, linking.issues(supplier, all));
                });
    }

    /** Until the items are linked, their sale can be corrected like any other. */
    private Optional<Refusal> takenBack(List<Pairing> all) {
        Pieces items = Pieces.ofItems(all.stream()
                .map(pairs -> new BatchItems(pairs.ref(), pairs.items()))
                .toList());
        return unitOfWork.inTransaction(() -> undoing.stillSold(items)).count() == items.count()
                ? Optional.empty()
                : Optional.of(new Refusal("", "supply.taken-back"));
    }

    private Optional<Refusal> nameStandIns(SupplyShipment shipment, List<SupplyShipmentRepository.SupplyLine> lines) {
        List<String> unused =
                Stream.generate(refs::unusedRef).distinct().limit(lines.size()).toList();
        return unitOfWork.inTransaction(() -> {
            if (supplyShipmentRepository.advance(shipment, SupplyStage.DRAWING, List.of())) {
                IntStream.range(0, lines.size())
                        .forEach(at -> supplyShipmentRepository.nameStandIns(lines.get(at), unused.get(at)));
            }
            return Optional.empty();
        });
    }

    private Optional<Refusal> register(SupplyShipment shipment, List<Pairing> all) {
        List<Long> rows = new ArrayList<>();
        for (Pairing pairs : all) {
            if (!rows.addAll(linking.register(pairs, shipment.where()))) {
                return Optional.of(new Refusal("", "part.not-authorised-now"));
            }
        }
        return reach(shipment, SupplyStage.REGISTERING, rows);
    }

    private Optional<Refusal> reach(SupplyShipment shipment, SupplyStage next, List<Long> awaited) {
        unitOfWork.inTransaction(() -> supplyShipmentRepository.advance(shipment, next, awaited));
        return Optional.empty();
    }
}
