package com.jitrace.app.supply.link;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.EntryCertifiedEvent;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Gives a sender its own items back when it receives their stand-ins, or corrects their shipment. */
@ApplicationScoped
class StandInReturnListener implements DomainEventListener {
    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final SupplySenderContext supplySenderContext;
    private final InterBrandSupplyCanceller interBrandSupplyCanceller;
    private final WorkRunner runner;
    private final SupplyShipmentRepository supplyShipmentRepository;

    @Inject
    StandInReturnListener(
            Databases databases,
            ReadModelQueries readModelQueries,
            SupplySenderContext supplySenderContext,
            InterBrandSupplyCanceller interBrandSupplyCanceller,
            WorkRunner runner,
            SupplyShipmentRepository supplyShipmentRepository) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.supplySenderContext = supplySenderContext;
        this.interBrandSupplyCanceller = interBrandSupplyCanceller;
        this.runner = runner;
        this.supplyShipmentRepository = supplyShipmentRepository;
    }

    @Override
    public String name() {
        return "returned-supplies";
    }

    @Override
    public Set<String> types() {
        return Set.of("entry.receive", "entry.correct");
    }

    @Override
    public boolean mayRepeatLater(StoredEvent event) {
        return true;
    }

    @Override
    public boolean mayConcern(OrganisationId sender, List<StoredEvent> events) {
        return !databases
                .readOnly(sender, () -> supplyShipmentRepository.newest(0, 1))
                .isEmpty();
    }

    @Override
    public Result handle(OrganisationId sender, StoredEvent event) {
        EntryCertifiedEvent entry = event.as(EntryCertifiedEvent.class);
        if (!mayConcern(sender, List.of(event))) {
            return Result.DONE;
        } else if (databases.readOnly(sender, readModelQueries::cursor).height() < entry.height()) {
            // the read model is being rebuilt
            return Result.TRY_LATER;
        }
        ItemSet moved = ItemSet.of(databases.readOnly(sender, () -> readModelQueries.stepsOf(entry.entry())).stream()
                .map(step -> new ItemNumberRange(step.ref(), step.first(), step.last()))
                .toList());
        for (SupplyShipmentRepository.SupplyLine line :
                databases.readOnly(sender, () -> supplyShipmentRepository.ofStandIns(moved.refs()))) {
            SupplyShipment shipment = databases.readOnly(sender, () -> supplyShipmentRepository.get(line.shipment()));
            if (shipment.getParty().value().equals(entry.author())) {
                supplySenderContext.runAs(shipment, () -> {
                    interBrandSupplyCanceller.takeBack(
                            shipment, line, moved, entry.act().equals(AuthorisableAct.RECEIVE.written()));
                    return true;
                });
                runner.wake(WorkKind.SUPPLIES, sender);
            }
        }
        return Result.DONE;
    }
}
