package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.code.ItemCodeAccessService.CodePurpose;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.decision.GateDecision;
import com.jitrace.app.supply.decision.GatePartItem;
import com.jitrace.app.supply.decision.GatePartStatus;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.gate.GatePartNumberCoverage;
import com.jitrace.app.supply.gate.GatePartNumberRepository;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Collects what a snapshot says: the parts and units on their way to a gate, with the present decision about each. */
@ApplicationScoped
class GateSnapshotCollector {
    private final ReadModelQueries readModelQueries;

    private final UnitLabelRepository unitLabelRepository;
    private final ItemCodeAccessService itemCodeAccessService;
    private final PartFactCollector partFactCollector;
    private final ProductRepository productRepository;
    private final GatePartNumberRepository gatePartNumberRepository;
    private final GatePartStateRepository gatePartStateRepository;
    private final GateForScanQueries gateForScanQueries;
    private final GateSampler gateSampler;

    @Inject
    GateSnapshotCollector(
            ReadModelQueries readModelQueries,
            UnitLabelRepository unitLabelRepository,
            ItemCodeAccessService itemCodeAccessService,
            PartFactCollector partFactCollector,
            ProductRepository productRepository,
            GatePartNumberRepository gatePartNumberRepository,
            GatePartStateRepository gatePartStateRepository,
            GateForScanQueries gateForScanQueries,
            GateSampler gateSampler) {
        this.gateSampler = gateSampler;
        this.readModelQueries = readModelQueries;

        this.unitLabelRepository = unitLabelRepository;
        this.itemCodeAccessService = itemCodeAccessService;
        this.partFactCollector = partFactCollector;
        this.productRepository = productRepository;
        this.gatePartNumberRepository = gatePartNumberRepository;
        this.gatePartStateRepository = gatePartStateRepository;
        this.gateForScanQueries = gateForScanQueries;
    }

    CanonicalJson of(
            OrganisationParties self, ReceivingGate gate, GateSnapshotService.Form form, long now, String salt) {
        gateForScanQueries.readOnly();
        long height = partFactCollector.height();
        GatePartNumberCoverage expected = gatePartNumberRepository.expectation(gate.id());
        Incoming incoming = incoming(
                self,
                expected,
                form == GateSnapshotService.Form.COMPACT
                        ? GateSnapshotService.COMPACT_ARRIVALS_MAX
                        : GateSnapshotService.ARRIVALS_MAX);
        List<GatePartFacts> parts =
                gatePartStateRepository.complete(partFactCollector.certified(self, incoming.runs()), height);
        GateSampler.AtGate sample = gateSampler.at(gate);
        Set<GatePartItem> undecided = sample.ofUndecidedLots(parts);
        List<GateSnapshotEncoder.Arrival> arrivals = new ArrayList<>();
        parts.stream().collect(Collectors.groupingBy(part -> part.item().ref())).forEach((ref, some) -> {
            ProductId product = some.getFirst().item().product();
            String name = productRepository.find(product).map(Product::name).orElse("");
            // a device of the listed form has no list of what to measure afterwards
            boolean measured = form == GateSnapshotService.Form.LISTED && sample.isMeasured(product);
            ItemCodeAccessService.RevealedCodes codes =
                    itemCodeAccessService.openOwn(self.organisation(), CodePurpose.GATE_SNAPSHOT, ref, some.size());
            for (GatePartFacts part : some) {
                int index = part.item().index();
                String printed = codes.serial(index)
                        .map(serial -> asScanned(serial.name()))
                        .orElseGet(() -> codes.code(index).value());
                boolean waits = measured
                        || (part.unit().isEmpty() && undecided.contains(part.item()))
                        || part.standing().state() == GatePartStatus.MEASURE;
                arrivals.add(new GateSnapshotEncoder.Arrival(
                        GateSnapshotEncoder.codeHash(salt, printed),
                        name,
                        waits
                                ? part.decision(expected).and(List.of(GateRefusalReason.ACCEPTED_OFFLINE))
                                : part.decision(expected)));
            }
        });
        if (form == GateSnapshotService.Form.COMPACT && incoming.all()) {
            arrivals.addAll(units(parts, sample, expected, salt));
        }
        GateSnapshotEncoder.Content content = new GateSnapshotEncoder.Content(
                gate.id(), now, now + GateSnapshotService.VALID_MILLIS, salt, arrivals, incoming.all());
        return form == GateSnapshotService.Form.COMPACT
                ? GateSnapshotEncoder.compact(content)
                : GateSnapshotEncoder.json(content);
    }

    /** A device takes a serial that happens to be well-formed for a code. */
    private static String asScanned(String name) {
        return ScannedLabelText.code(name).map(Code::value).orElse(name);
    }

    /** The outermost units that have an SSCC. */
    private List<GateSnapshotEncoder.Arrival> units(
            List<GatePartFacts> parts, GateSampler.AtGate sample, GatePartNumberCoverage expected, String salt) {
        List<GateSnapshotEncoder.Arrival> units = new ArrayList<>();
        parts.stream()
                .filter(part -> !part.unit().isEmpty())
                .collect(Collectors.groupingBy(GatePartFacts::unit))
                .forEach((unit, inside) -> {
                    GateDecision decision = GateDecision.because(inside.stream()
                                    .flatMap(part -> part.ownReasons(expected).stream())
                                    .toList())
                            .and(
                                    sample.missing(inside) > 0
                                                    || !sample.ofUndecidedLots(inside)
                                                            .isEmpty()
                                            ? List.of(GateRefusalReason.SAMPLE_IN_UNIT)
                                            : List.of());
                    unitLabelRepository
                            .sscc(unit)
                            .ifPresent(sscc -> units.add(new GateSnapshotEncoder.Arrival(
                                    GateSnapshotEncoder.codeHash(salt, asScanned(sscc)), "", decision)));
                });
        return units;
    }

    private record Incoming(Map<BatchRef, List<ItemStateRun>> runs, boolean all) {}

    /** What is on its way to the organisation; this gate's part numbers come first. */
    private Incoming incoming(OrganisationParties self, GatePartNumberCoverage expected, int partsMax) {
        List<ItemRun> rows = new ArrayList<>(
                readModelQueries.held(List.of(self.brandParty()), ReadModelQueries.Side.INCOMING, 0, partsMax + 1));
        Set<BatchRef> here = rows.stream()
                .map(ItemRun::ref)
                .distinct()
                .filter(ref -> readModelQueries
                        .batch(ref)
                        .filter(batch -> expected.products().contains(batch.productId()))
                        .isPresent())
                .collect(Collectors.toSet());
        rows.sort(Comparator.comparing(row -> !here.contains(row.ref())));
        Map<BatchRef, List<ItemStateRun>> runs = new TreeMap<>();
        long room = partsMax;
        for (ItemRun row : rows) {
            ItemStateRun run = row.run();
            if (room > 0) {
                runs.computeIfAbsent(row.ref(), ref -> new ArrayList<>())
                        .add(new ItemStateRun(
                                run.first(), (int) Math.min(run.last(), run.first() + room - 1), run.state()));
            }
            room -= run.count();
        }
        return new Incoming(runs, room >= 0);
    }
}
