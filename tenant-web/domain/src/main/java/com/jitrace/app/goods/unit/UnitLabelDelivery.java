package com.jitrace.app.goods.unit;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.PreSubmitDelivery;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Copies the labels of shipped units to the addressee before the shipment can reach the chain, so that a crash cannot lose them. */
@ApplicationScoped
public class UnitLabelDelivery implements PreSubmitDelivery {
    private final UnitLabelRepository unitLabelRepository;

    @Inject
    UnitLabelDelivery(UnitLabelRepository unitLabelRepository) {
        this.unitLabelRepository = unitLabelRepository;
    }

    @Override
    public boolean concerns(Statement statement) {
        return statement instanceof ShipStatement ship && ship.goods() instanceof EventGoods.OfUnit;
    }

    @Override
    public void deliver(OrganisationId from, OrganisationId tenant, List<Statement> statements) {
        Map<String, List<String>> unitsByAddressee = new LinkedHashMap<>();
        for (Statement statement : statements) {
            if (statement instanceof ShipStatement ship && ship.goods() instanceof EventGoods.OfUnit unit) {
                unitsByAddressee
                        .computeIfAbsent(ship.to(), to -> new ArrayList<>())
                        .add(unit.unit());
            }
        }
        unitsByAddressee.forEach((to, units) -> unitLabelRepository.copy(from, units, to));
    }
}
