package com.jitrace.app.supply.link;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.ValidatedSteps;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.supplied.StandInItemMapping;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Ships stand-ins in cases and pallets with the labels of those that their originals filled. Without the right to pack, they go loose. */
@ApplicationScoped
class StandInItemShipper {
    private final UnitOfWork unitOfWork;
    private final OrganisationDirectory organisationDirectory;
    private final MovementService movementService;
    private final UnitLabelRepository unitLabelRepository;
    private final SupplyShipmentRepository supplyShipmentRepository;
    private final ItemEventRepository itemEventRepository;
    private final UnitRepository unitRepository;

    @Inject
    StandInItemShipper(
            UnitOfWork unitOfWork,
            OrganisationDirectory organisationDirectory,
            MovementService movementService,
            UnitLabelRepository unitLabelRepository,
            SupplyShipmentRepository supplyShipmentRepository,
            ItemEventRepository itemEventRepository,
            UnitRepository unitRepository) {
        this.unitOfWork = unitOfWork;
        this.organisationDirectory = organisationDirectory;
        this.movementService = movementService;
        this.unitLabelRepository = unitLabelRepository;
        this.supplyShipmentRepository = supplyShipmentRepository;
        this.itemEventRepository = itemEventRepository;
        this.unitRepository = unitRepository;
    }

    Optional<MovementRefusal> ship(SupplyShipment shipment, Party supplier, List<StandInItemMapping> all) {
        Optional<PlaceInput> where = Optional.of(shipment.where());
        StandInUnitCreator units = unitOfWork.inTransaction(() -> new StandInUnitCreator(
                itemEventRepository, unitRepository, unitLabelRepository, unitOfWork::newId, all));
        List<MovementStep> steps = new ArrayList<>(units.packings(where));
        MovementAction ship =
                new MovementAction.Ship(organisationDirectory.brandParty(supplier.tenant()), shipment.advice());
        all.forEach(pairs -> steps.add(new MovementStep(
                0,
                ship,
                new GoodsSelection.Range(pairs.standInRef(), 0, pairs.items().count() - 1),
                where)));
        ValidatedSteps checked = movementService.check(steps);
        return checked.refused().stream()
                .filter(one -> one.step().act() == AuthorisableAct.SHIP)
                .map(ValidatedSteps.RefusedStep::refusal)
                .findFirst()
                .or(() -> movementService.record(checked, write -> {
                    supplyShipmentRepository.lockAtStageOf(shipment).ifPresent(locked -> {
                        unitLabelRepository.keepAll(units.labels());
                        locked.reach(
                                SupplyShipment.SupplyStage.SHIPPING,
                                ((RecordingResult.Waiting) write.get()).outboxIds());
                    });
                    return Optional.<MovementRefusal>empty();
                }));
    }
}
