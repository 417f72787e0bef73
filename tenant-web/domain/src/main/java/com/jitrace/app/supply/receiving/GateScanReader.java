package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.decision.GatePartItem;
import com.jitrace.app.supply.decision.GateScanFacts;
import com.jitrace.app.supply.gate.GatePartNumberCoverage;
import com.jitrace.app.supply.gate.GatePartNumberRepository;
import com.jitrace.app.supply.part.PartMakerQueries;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.EventGoods;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the part or unit that a scanned text names, with its certified facts. It runs before the gates are locked. */
@ApplicationScoped
class GateScanReader {
    private final UnitFactCollector unitFactCollector;
    private final CodeLookup codeLookup;
    private final PartFactCollector partFactCollector;
    private final GatePartNumberRepository gatePartNumberRepository;
    private final PartMakerQueries partMakerQueries;
    private final PartRepository partRepository;
    private final GateForScanQueries gateForScanQueries;

    @Inject
    GateScanReader(
            UnitFactCollector unitFactCollector,
            CodeLookup codeLookup,
            PartFactCollector partFactCollector,
            GatePartNumberRepository gatePartNumberRepository,
            PartMakerQueries partMakerQueries,
            PartRepository partRepository,
            GateForScanQueries gateForScanQueries) {
        this.unitFactCollector = unitFactCollector;
        this.codeLookup = codeLookup;
        this.partFactCollector = partFactCollector;
        this.gatePartNumberRepository = gatePartNumberRepository;
        this.partMakerQueries = partMakerQueries;
        this.partRepository = partRepository;
        this.gateForScanQueries = gateForScanQueries;
    }

    /** A typed serial in small letters that names nothing stands for the one in capitals. */
    Map<String, Code> readCodes(OrganisationId self, List<String> texts) {
        Map<String, Code> codes = new HashMap<>(codeLookup.read(self, texts));
        Map<String, String> capitals = new HashMap<>();
        texts.stream()
                .filter(text -> !codes.containsKey(text))
                .forEach(text -> GateScanText.inCapitals(text).ifPresent(other -> capitals.put(text, other)));
        if (!capitals.isEmpty()) {
            Map<String, Code> found = codeLookup.read(self, capitals.values());
            capitals.forEach(
                    (text, other) -> Optional.ofNullable(found.get(other)).ifPresent(code -> codes.put(text, code)));
        }
        return codes;
    }

    SeenAtGate look(String gate, AskedScan asked) {
        long height = partFactCollector.height();
        GateScanText reading = asked.code()
                .<GateScanText>map(GateScanText.Read::new)
                .orElseGet(() -> GateScanText.of(asked.scan().seen()));
        Optional<GatePartItem> item = reading.found()
                .flatMap(code -> codeLookup.locate(asked.who().organisation(), code))
                .map(GateScanReader::item);
        // some codes look like an SSCC, so a known item comes first
        Optional<GateUnitFacts> labelled = item.isEmpty()
                ? unitFactCollector.find(asked.self(), asked.scan().seen())
                : Optional.empty();
        GatePartNumberCoverage expected = gatePartNumberRepository.expectation(gate);
        List<String> boxes = item.isEmpty() && labelled.isEmpty()
                ? unitFactCollector.boxesNumbered(asked.self(), asked.scan().seen(), expected)
                : List.of();
        Optional<GateUnitFacts> unit =
                boxes.size() == 1 ? unitFactCollector.find(asked.self(), boxes.getFirst()) : labelled;
        List<GatePartFacts> part = item.map(
                        found -> partFactCollector.certified(asked.self(), found.ref(), found.index()))
                .orElse(List.of());
        GateScanFacts otherwise = boxes.size() > 1
                ? new GateScanFacts.SeveralBoxes()
                : nothingKnown(reading, asked.scan().seen());
        boolean lacksRecord = part.isEmpty()
                ? unit.isEmpty()
                        && otherwise instanceof GateScanFacts.Mistyped
                        && GateScanText.mayBeMark(asked.scan().seen())
                        && partMakerQueries.anyHasMarks(expected.products())
                        && !partRepository.isLotOfPieces(asked.scan().seen().strip(), expected.products())
                : partFactCollector.lacksRecord(asked.self(), part.getFirst());
        return new SeenAtGate(
                height,
                otherwise,
                part,
                expected,
                unit,
                Stream.concat(
                                item.stream(),
                                unit.stream()
                                        .flatMap(found -> found.parts().stream())
                                        .map(GatePartFacts::item))
                        .map(GatePartItem::product)
                        .distinct()
                        .toList(),
                receipt(gate, part, unit),
                lacksRecord && asked.scan().seen().length() <= WaitingGateScanRepository.SEEN_CHARACTERS_MAX);
    }

    private Optional<GateMovement> receipt(String gate, List<GatePartFacts> part, Optional<GateUnitFacts> unit) {
        if (unit.isPresent()) {
            return gateForScanQueries.movementAt(
                    gate,
                    AuthorisableAct.RECEIVE,
                    EventGoods.unit(unit.get().id()),
                    unit.get().parts());
        }
        return part.isEmpty()
                ? Optional.empty()
                : gateForScanQueries.movementAt(gate, AuthorisableAct.RECEIVE, GatePartFacts.goods(part), part);
    }

    private static GatePartItem item(IssuedItem found) {
        return new GatePartItem(found.productId(), found.ref(), found.index());
    }

    private GateScanFacts nothingKnown(GateScanText reading, String seen) {
        if (reading instanceof GateScanText.Nothing) {
            return new GateScanFacts.NoCode();
        }
        return reading instanceof GateScanText.Mistyped && !unitFactCollector.isLabel(seen)
                ? new GateScanFacts.Mistyped()
                : new GateScanFacts.Unknown();
    }
}
