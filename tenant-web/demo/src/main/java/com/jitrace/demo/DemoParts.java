package com.jitrace.demo;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.supply.assembly.AssemblyService;
import com.jitrace.app.supply.decision.GateScanInput;
import com.jitrace.app.supply.gate.GateSettingsInput;
import com.jitrace.app.supply.gate.SamplingPlan;
import com.jitrace.app.supply.receiving.DecidedScanQueries;
import com.jitrace.app.supply.receiving.GateScanService;
import com.jitrace.app.supply.receiving.ReceivingGateService;
import com.jitrace.app.supply.trace.TraceService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Creates the demo's parts: a supplier ships bottles and corks, a receiving gate accepts some, and magnums are built from them. Some parts are left
 * for the user to try.
 */
@ApplicationScoped
public class DemoParts {
    private static final int PIECES = 6;
    private static final int LET_IN = 4;
    private static final int ASSEMBLED = 2;
    private static final List<String> LENGTHS = List.of("49.1", "48.9", "49.0", "49.3");
    private static final PlaceInput REIMS = new PlaceInput("FR-GES", "Reims");
    private static final int CODE = 2;

    private final DemoPartNumberSetup demoPartNumberSetup;
    private final DemoSupplierActions demoSupplierActions;
    private final DemoGoodsJourney demoGoodsJourney;
    private final DemoCodeExport demoCodeExport;
    private final OrganisationDirectory organisationDirectory;

    @Inject
    private ReceivingGateService receivingGateService;

    @Inject
    private GateScanService gateScanService;

    @Inject
    private DecidedScanQueries decidedScanQueries;

    @Inject
    private TraceService traceService;

    @Inject
    private MovementService movementService;

    @Inject
    private AssemblyService assemblyService;

    @Inject
    DemoParts(
            DemoPartNumberSetup demoPartNumberSetup,
            DemoSupplierActions demoSupplierActions,
            DemoGoodsJourney demoGoodsJourney,
            DemoCodeExport demoCodeExport,
            OrganisationDirectory organisationDirectory) {
        this.demoPartNumberSetup = demoPartNumberSetup;
        this.demoSupplierActions = demoSupplierActions;
        this.demoGoodsJourney = demoGoodsJourney;
        this.demoCodeExport = demoCodeExport;
        this.organisationDirectory = organisationDirectory;
    }

    void make(
            DemoFile demo,
            DemoGoodsJourney.Cast cast,
            DemoGoodsJourney.InTheNameOf persons,
            DemoGoodsJourney.ChainWait done) {
        DemoSupplierActions.Way way = new DemoSupplierActions.Way(
                cast.distributor(),
                organisationDirectory
                        .findParty(cast.distributor(), cast.brand(), PartyScope.ACTIVE_OR_OFFERED)
                        .orElseThrow()
                        .id(),
                organisationDirectory.ownParty(cast.brand()).orElseThrow().id());
        DemoPartNumberSetup.Products products =
                persons.as("brand-admin@demo", () -> demoPartNumberSetup.draw(cast, way.supplierParty(), done));
        List<String[]> bottles = persons.as(
                "supplier@demo", () -> demoSupplierActions.deliver(way, products.bottle(), List.of(), PIECES, done));
        List<String[]> corks = persons.as(
                "supplier@demo", () -> demoSupplierActions.deliver(way, products.cork(), LENGTHS, PIECES, done));
        String gate = persons.as("brand-admin@demo", () -> open(products));
        persons.as("brand-clerk@demo", () -> {
            receive(gate, bottles, done);
            receive(gate, corks, done);
            return true;
        });
        List<String[]> magnums = bottled(cast, products, persons, done);
        persons.as("brand-admin@demo", () -> {
            for (int i = 0; i < ASSEMBLED; i++) {
                assemble(cast, magnums.get(i), List.of(bottles.get(i)[CODE], corks.get(i)[CODE]), done);
            }
            return true;
        });
        add(demo, "ARRIVING", bottles.subList(LET_IN, PIECES));
        add(demo, "ARRIVING", corks.subList(LET_IN, PIECES));
        add(demo, "IN_STOCK", bottles.subList(ASSEMBLED, LET_IN));
        add(demo, "IN_STOCK", corks.subList(ASSEMBLED, LET_IN));
        add(demo, "BUILT_IN", bottles.subList(0, ASSEMBLED));
        add(demo, "ASSEMBLED", magnums.subList(0, ASSEMBLED));
        add(demo, "TO_ASSEMBLE", magnums.subList(ASSEMBLED, magnums.size()));
    }

    static void add(DemoFile demo, String state, List<String[]> codes) {
        codes.forEach(row -> demo.parts.add(new DemoFile.Part(state, row[3], row[1], row[CODE])));
    }

    private String open(DemoPartNumberSetup.Products products) {
        GateSettingsInput wish = new GateSettingsInput(
                "Cellar door",
                REIMS.region(),
                "Reims",
                Set.of(products.bottle(), products.cork()),
                SamplingPlan.NOTHING);
        if (receivingGateService.open(wish) instanceof ReceivingGateService.Opened opened) {
            return opened.gate();
        }
        throw new IllegalStateException("the demo's gate was not opened");
    }

    /** Waits until the brand's read model has the shipment, scans the first parts, and waits until they are received. */
    private void receive(String gate, List<String[]> codes, DemoGoodsJourney.ChainWait done) {
        String last = codes.get(codes.size() - 1)[CODE];
        done.until(() -> traceService.readWay(last).stream()
                .anyMatch(event -> event.act().equals("ship")));
        List<GateScanInput> scans = codes.subList(0, LET_IN).stream()
                .map(row -> GateScanInput.of(row[CODE]))
                .toList();
        List<String> accepted = new ArrayList<>();
        for (GateScanService.Answer answer : gateScanService.scan(gate, scans)) {
            if (answer instanceof GateScanService.Decided scan) {
                accepted.add(scan.scan().id());
            }
        }
        done.until(() -> accepted.stream()
                .allMatch(id -> decidedScanQueries
                        .find(id)
                        .filter(view -> view.standing() == DecidedScanQueries.Standing.FINAL)
                        .isPresent()));
    }

    private List<String[]> bottled(
            DemoGoodsJourney.Cast cast,
            DemoPartNumberSetup.Products products,
            DemoGoodsJourney.InTheNameOf persons,
            DemoGoodsJourney.ChainWait done) {
        BatchRef ref =
                persons.as("brand-admin@demo", () -> demoGoodsJourney.order(cast, products.magnum(), LET_IN, done));
        persons.as("brand-admin@demo", () -> {
            DemoGoodsJourney.move(
                    cast.brand(),
                    movementService.record(
                            new ReleaseGoodsCommand(new GoodsSelection.Range(ref, 0, LET_IN - 1), Optional.of(REIMS))),
                    done);
            return true;
        });
        return demoCodeExport.lines(ref, persons, done);
    }

    private void assemble(
            DemoGoodsJourney.Cast cast, String[] magnum, List<String> parts, DemoGoodsJourney.ChainWait done) {
        AssemblyService.Scanned scanned = new AssemblyService.Scanned(magnum[CODE], parts, List.of());
        DemoGoodsJourney.move(cast.brand(), assemblyService.assemble(scanned, true, Optional.of(REIMS)), done);
    }
}
