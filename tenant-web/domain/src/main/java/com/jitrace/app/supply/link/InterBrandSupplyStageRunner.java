package com.jitrace.app.supply.link;

import com.jitrace.app.goods.code.BatchRefGenerator;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.supplied.StandInItemMapping;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.link.SupplyShipment.SupplyStage;
import com.jitrace.app.sync.outbox.OutboxMessage;
import com.jitrace.app.sync.outbox.OutboxRepository;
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
class InterBrandSupplyStageRunner {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final BatchRefGenerator batchRefGenerator;
    private final SupplyPermissionService permissions;
    private final SupplyItemLinker supplyItemLinker;
    private final StandInItemShipper standInItemShipper;
    private final InterBrandSupplyCanceller interBrandSupplyCanceller;
    private final SupplyShipmentRepository supplyShipmentRepository;
    private final OutboxRepository outboxRepository;

    @Inject
    InterBrandSupplyStageRunner(
            UnitOfWork unitOfWork,
            Databases databases,
            BatchRefGenerator batchRefGenerator,
            SupplyPermissionService permissions,
            SupplyItemLinker supplyItemLinker,
            StandInItemShipper standInItemShipper,
            InterBrandSupplyCanceller interBrandSupplyCanceller,
            SupplyShipmentRepository supplyShipmentRepository,
            OutboxRepository outboxRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.batchRefGenerator = batchRefGenerator;
        this.permissions = permissions;
        this.supplyItemLinker = supplyItemLinker;
        this.standInItemShipper = standInItemShipper;
        this.interBrandSupplyCanceller = interBrandSupplyCanceller;
        this.supplyShipmentRepository = supplyShipmentRepository;
        this.outboxRepository = outboxRepository;
    }

    /** False while it waits for the chain. */
    boolean advance(SupplyShipment shipment, Party supplier) {
        List<OutboxMessage> awaited = databases.readOnly(
                shipment.getStage() == SupplyStage.ISSUING ? supplier.tenant() : supplier.organisation(),
                () -> shipment.awaitedRows().stream()
                        .flatMap(id -> outboxRepository.find(id).stream())
                        .filter(row -> row.state() != OutboxMessage.State.FINAL)
                        .toList());
        if (awaited.stream().anyMatch(row -> row.state() != OutboxMessage.State.REFUSED)) {
            return false;
        } else if (awaited.isEmpty()) {
            nextStage(shipment, supplier)
                    .ifPresent(refusal -> interBrandSupplyCanceller.fail(
                            shipment, permissions.customerName(supplier), refusal::sentence));
        } else {
            interBrandSupplyCanceller.fail(shipment, permissions.customerName(supplier), awaited.getFirst()::advice);
        }
        return true;
    }

    private Optional<MovementRefusal> nextStage(SupplyShipment shipment, Party supplier) {
        List<SupplyShipmentRepository.SupplyLine> lines =
                unitOfWork.inTransaction(() -> supplyShipmentRepository.linesOf(shipment));
        List<StandInItemMapping> all =
                lines.stream().map(SupplyShipmentRepository.SupplyLine::pairs).toList();
        return switch (shipment.getStage()) {
            case SELLING -> takenBack(all).or(() -> nameStandIns(shipment, lines));
            case DRAWING -> link(shipment, supplier, all);
            case ISSUING -> register(shipment, all);
            case REGISTERING -> takenBack(all).or(() -> standInItemShipper.ship(shipment, supplier, all));
            case SHIPPING -> reach(shipment, SupplyStage.SHIPPED, List.of());
            case SHIPPED, FAILED -> Optional.empty();
        };
    }

    /** The codes leave here, so the rights are checked once more. */
    private Optional<MovementRefusal> link(SupplyShipment shipment, Party supplier, List<StandInItemMapping> all) {
        List<BatchRef> batches = all.stream().map(StandInItemMapping::ref).toList();
        return permissions
                .partnershipRefusal(supplier)
                .or(() ->
                        permissions.consentRefusals(supplier, batches).stream().findFirst())
                .or(() -> supplyItemLinker.link(supplier, all))
                .or(() -> {
                    permissions.noteSupply(supplier, batches);
                    return reach(shipment, SupplyStage.ISSUING, supplyItemLinker.issues(supplier, all));
                });
    }

    /** Until the items are linked, their sale can be corrected like any other. */
    private Optional<MovementRefusal> takenBack(List<StandInItemMapping> all) {
        ItemSet items = ItemSet.ofItems(all.stream()
                .map(pairs -> new BatchItems(pairs.ref().value(), pairs.items()))
                .toList());
        return unitOfWork
                                .inTransaction(() -> interBrandSupplyCanceller.stillSold(items))
                                .count()
                        == items.count()
                ? Optional.empty()
                : Optional.of(new MovementRefusal("", "supply.taken-back"));
    }

    private Optional<MovementRefusal> nameStandIns(
            SupplyShipment shipment, List<SupplyShipmentRepository.SupplyLine> lines) {
        List<BatchRef> unused = Stream.generate(batchRefGenerator::unusedRef)
                .distinct()
                .limit(lines.size())
                .toList();
        return unitOfWork.inTransaction(() -> {
            supplyShipmentRepository.lockAtStageOf(shipment).ifPresent(locked -> {
                locked.reach(SupplyStage.DRAWING, List.of());
                IntStream.range(0, lines.size())
                        .forEach(at -> supplyShipmentRepository.nameStandIns(lines.get(at), unused.get(at)));
            });
            return Optional.empty();
        });
    }

    private Optional<MovementRefusal> register(SupplyShipment shipment, List<StandInItemMapping> all) {
        List<Long> rows = new ArrayList<>();
        for (StandInItemMapping pairs : all) {
            if (!rows.addAll(supplyItemLinker.register(pairs, shipment.where()))) {
                return Optional.of(new MovementRefusal("", "part.not-authorised-now"));
            }
        }
        return reach(shipment, SupplyStage.REGISTERING, rows);
    }

    private Optional<MovementRefusal> reach(SupplyShipment shipment, SupplyStage next, List<Long> awaited) {
        return unitOfWork.inTransaction(() -> {
            supplyShipmentRepository.lockAtStageOf(shipment).ifPresent(locked -> locked.reach(next, awaited));
            return Optional.empty();
        });
    }
}
