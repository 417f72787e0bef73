package com.jitrace.app.goods.selection;

import com.jitrace.app.goods.expected.PendingGoodsState;
import com.jitrace.app.goods.expected.PendingGoodsStateReader;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventGoods;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the units that an organisation may see and what is in them, its pending steps included. */
@ApplicationScoped
class UnitContentFinder {

    record Content(String unit, List<BatchItems> items) {}

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final UnitLabelRepository unitLabelRepository;
    private final PendingGoodsStateReader pendingGoodsStateReader;
    private final Projector projector;

    @Inject
    UnitContentFinder(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            UnitLabelRepository unitLabelRepository,
            PendingGoodsStateReader pendingGoodsStateReader,
            Projector projector) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.unitLabelRepository = unitLabelRepository;
        this.pendingGoodsStateReader = pendingGoodsStateReader;
        this.projector = projector;
    }

    List<BatchItems> items(OrganisationId self, SelectionBrandShare share) {
        return share.goods() instanceof EventGoods.OfUnit unit
                ? read(self, List.of(unit.unit())).contents(unit.unit())
                : share.items();
    }

    /** The contents of units by the id or SSCC that was given; unknown ones are left out. */
    Map<String, Content> of(OrganisationId self, Collection<String> named) {
        Map<String, String> ids = databases.readOnly(self, () -> unitLabelRepository.units(named));
        Map<String, Content> contents = new LinkedHashMap<>();
        if (!ids.isEmpty()) {
            PendingGoodsState goods = read(self, ids.values());
            ids.forEach((name, unit) ->
                    visible(self, goods, unit).ifPresent(items -> contents.put(name, new Content(unit, items))));
        }
        return contents;
    }

    /** The same, also for a shipment that is too recent for the read model. */
    Map<String, Content> ofNewest(OrganisationId self, Collection<String> named) {
        Map<String, Content> contents = of(self, named);
        if (contents.size() == Set.copyOf(named).size()) {
            return contents;
        }
        projector.follow(self);
        return of(self, named);
    }

    /** An organisation sees a unit if it knows items in it, holds it or is its addressee. */
    Optional<List<BatchItems>> visible(OrganisationId self, PendingGoodsState goods, String unit) {
        List<BatchItems> items = goods.contents(unit);
        return goods.topmost(unit)
                .map(top -> List.of(top.custody().custodian(), top.custody().addressee()))
                .filter(parties -> !items.isEmpty()
                        || organisationDirectory.partyIds(self).stream().anyMatch(parties::contains))
                .map(parties -> items);
    }

    private PendingGoodsState read(OrganisationId self, Collection<String> units) {
        return databases.readOnly(
                self, () -> pendingGoodsStateReader.read(new PendingGoodsStateReader.Wanted(List.of(), units, false)));
    }
}
