package com.jitrace.app.supply.link;

import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.NextWorkTurn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.background.WorkTurn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Advances an organisation's open supplies, and ends the pairs of items that it has taken back. */
@ApplicationScoped
class InterBrandSupplyWorker implements BackgroundWork, ScheduledTask {
    private static final long PAUSE_MILLIS_MIN = 150;
    private static final long PAUSE_MILLIS_MAX = 15_000;

    /** A supply that has waited long, such as for a signature, is looked at less often. */
    private static final int AGE_PER_PAUSE = 20;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final SupplySenderContext supplySenderContext;
    private final InterBrandSupplyStageRunner interBrandSupplyStageRunner;
    private final SupplyItemLinker supplyItemLinker;
    private final WorkRunner runner;
    private final SupplyShipmentRepository supplyShipmentRepository;

    @Inject
    InterBrandSupplyWorker(
            UnitOfWork unitOfWork,
            Databases databases,
            SupplySenderContext supplySenderContext,
            InterBrandSupplyStageRunner interBrandSupplyStageRunner,
            SupplyItemLinker supplyItemLinker,
            WorkRunner runner,
            SupplyShipmentRepository supplyShipmentRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.supplySenderContext = supplySenderContext;
        this.interBrandSupplyStageRunner = interBrandSupplyStageRunner;
        this.supplyItemLinker = supplyItemLinker;
        this.runner = runner;
        this.supplyShipmentRepository = supplyShipmentRepository;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.SUPPLIES;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> supplyShipmentRepository.hasWork() ? 0 : NEVER;
    }

    @Override
    public void run(OrganisationId organisation) {
        runner.wake(kind(), organisation);
    }

    @Override
    public NextWorkTurn takeTurn(WorkTurn turn) {
        boolean moved = false;
        for (SupplyShipmentRepository.SupplyLine line : read(turn, SupplyShipmentRepository::toUnlink)) {
            moved |= attempt(turn, () -> {
                supplyItemLinker.unlink(supplySenderContext.party(read(turn, rows -> rows.get(line.shipment()))), line);
                return true;
            });
        }
        List<SupplyShipment> open = read(turn, SupplyShipmentRepository::open);
        for (SupplyShipment one : open) {
            moved |= (turn.hasTime() || !moved)
                    && attempt(
                            turn,
                            () -> supplySenderContext.runAs(
                                    one,
                                    () -> interBrandSupplyStageRunner.advance(one, supplySenderContext.party(one))));
        }
        if (moved || !read(turn, SupplyShipmentRepository::hasWork)) {
            return NextWorkTurn.atOnceIf(moved);
        }
        long age = unitOfWork.now()
                - open.stream()
                        .mapToLong(one -> one.getSentAt().toEpochMilli())
                        .max()
                        .orElse(0);
        return NextWorkTurn.after(
                Duration.ofMillis(Math.clamp(age / AGE_PER_PAUSE, PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX)));
    }

    /** One customer's failing database must not hold up the supplies to others. */
    private static boolean attempt(WorkTurn turn, BooleanSupplier step) {
        try {
            return step.getAsBoolean();
        } catch (RuntimeException e) {
            turn.failed("a supply to a manufacturer", e);
            return false;
        }
    }

    private <T> T read(WorkTurn turn, Function<SupplyShipmentRepository, T> query) {
        return databases.readOnly(turn.organisation(), () -> query.apply(supplyShipmentRepository));
    }
}
