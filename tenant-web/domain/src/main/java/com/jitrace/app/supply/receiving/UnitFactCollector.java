package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.supply.decision.GateScanFacts;
import com.jitrace.app.supply.decision.ScannedUnitFacts;
import com.jitrace.app.supply.gate.GatePartNumberCoverage;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Collects what is known of a unit and its contents. The number of queries grows with the number of batches, not of parts. */
@ApplicationScoped
class UnitFactCollector {
    private final UnitLabelRepository unitLabelRepository;
    private final PartFactCollector partFactCollector;
    private final GatePartStateRepository gatePartStateRepository;
    private final UnitRepository unitRepository;
    private final PartRepository partRepository;
    private final ReadModelQueries readModelQueries;

    @Inject
    UnitFactCollector(
            UnitLabelRepository unitLabelRepository,
            PartFactCollector partFactCollector,
            GatePartStateRepository gatePartStateRepository,
            UnitRepository unitRepository,
            PartRepository partRepository,
            ReadModelQueries readModelQueries) {
        this.readModelQueries = readModelQueries;
        this.partRepository = partRepository;
        this.unitLabelRepository = unitLabelRepository;
        this.partFactCollector = partFactCollector;
        this.gatePartStateRepository = gatePartStateRepository;
        this.unitRepository = unitRepository;
    }

    /** The unit with this label or id. Units outside this organisation's view give the same empty answer as units that do not exist. */
    Optional<GateUnitFacts> find(OrganisationParties self, String seen) {
        return unitLabelRepository
                .unit(GateScanText.label(seen))
                .flatMap(id -> unitRepository.find(id))
                .filter(unit -> unitLabelRepository.concerns(unit, self.parties()))
                .map(unit -> facts(self, unit));
    }

    /**
     * The units that hold the pieces of this gate's part numbers which a supplier recorded together under this lot or box number. Those that are on their way here go before
     * those that are in.
     */
    List<String> boxesNumbered(OrganisationParties self, String seen, GatePartNumberCoverage expected) {
        Map<GateScanFacts.Whereabouts, List<String>> boxes = partRepository.numbered(seen.strip()).stream()
                .filter(record -> record.last() > record.first())
                .filter(record -> expected.products().contains(record.productId()))
                .flatMap(record -> ItemStateRun.within(
                        readModelQueries.runs(record.ref(), record.first(), record.last()),
                        record.first(),
                        record.last())
                        .stream())
                .map(ItemStateRun::state)
                .filter(state -> !state.unit().isEmpty())
                .collect(Collectors.groupingBy(
                        state -> PartFactCollector.whereabouts(self, state),
                        Collectors.mapping(ItemState::unit, Collectors.toList())));
        return boxes
                .getOrDefault(
                        GateScanFacts.Whereabouts.ARRIVING_IN_UNIT,
                        boxes.getOrDefault(GateScanFacts.Whereabouts.HERE, List.of()))
                .stream()
                .distinct()
                .toList();
    }

    /** Whether the text has the form of a unit's label; the unit need not exist. */
    boolean isLabel(String seen) {
        return Sscc.read(GateScanText.label(seen)).isPresent();
    }

    /** The SSCC of a unit, or its id when it has none. */
    String label(String id) {
        return unitLabelRepository.sscc(id).orElse(id);
    }

    /** The unit with this id as it stands now. */
    Optional<GateUnitFacts> now(OrganisationParties self, String id) {
        long height = partFactCollector.height();
        return find(self, id).map(unit -> unit.completed(gatePartStateRepository, height));
    }

    private GateUnitFacts facts(OrganisationParties self, PackedUnit unit) {

        List<PackedUnit> around = unitRepository.around(unit.id());
        PackedUnit top = around.get(around.size() - 1);
        List<ItemRun> rows = unitRepository.contents(unit.id());
        List<GatePartFacts> parts = partFactCollector.certified(
                self,
                rows.stream()
                        .collect(Collectors.groupingBy(
                                ItemRun::ref, TreeMap::new, Collectors.mapping(ItemRun::run, Collectors.toList()))));
        Set<BatchRef> own = parts.stream().map(part -> part.item().ref()).collect(Collectors.toSet());
        return new GateUnitFacts(
                unit.id(),
                whereabouts(self, unit, top.custody()),
                parts,
                rows.stream()
                        .filter(row -> !own.contains(row.ref())
                                || row.run().state().status().isEmpty())
                        .map(row -> new ScannedUnitFacts.Stretch(
                                row.ref(), row.run().span(), new GateScanFacts.Unknown()))
                        .toList());
    }

    private static GateScanFacts.Whereabouts whereabouts(
            OrganisationParties self, PackedUnit unit, ItemState.Custody custody) {
        if (self.isOwn(custody.custodian()) && custody.addressee().isEmpty()) {
            return GateScanFacts.Whereabouts.HERE;
        }
        if (!self.brandParty().equals(custody.addressee())) {
            return GateScanFacts.Whereabouts.ELSEWHERE;
        }
        return unit.inside().isEmpty()
                ? GateScanFacts.Whereabouts.ARRIVING
                : GateScanFacts.Whereabouts.ARRIVING_IN_UNIT;
    }
}
