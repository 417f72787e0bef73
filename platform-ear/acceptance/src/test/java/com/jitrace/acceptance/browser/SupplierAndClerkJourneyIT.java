package com.jitrace.acceptance.browser;

import com.jitrace.acceptance.ContentionWalk;
import com.jitrace.acceptance.DemoPartsWalk;
import com.jitrace.acceptance.FreshBrand;
import com.jitrace.rules.TestSize;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Parts on their way from a supplier through the manufacturer's gate into its products. */
class SupplierAndClerkJourneyIT {
    @RegisterExtension
    static final FreshBrand site = new FreshBrand();

    private final OrganisationClient maker = new OrganisationClient(site, site.apiKey("brand-admin"));

    @Tag("deep-app")
    @Test
    void aLotIsOrderedFromANewSupplierSampledClaimedAndAudited() {
        try (Desk admin = Desk.signIn(site, "brand-admin");
                Desk clerk = Desk.signIn(site, "brand-clerk")) {
            new PartsWeek(site, admin, clerk).run();
        }
    }

    @Test
    void singlePartsGoFromTheSupplierToTheConsumersPage(@TempDir Path folder) throws IOException, InterruptedException {
        try (Desk supplier = Desk.signIn(site, "supplier");
                Desk admin = Desk.signIn(site, "brand-admin")) {
            ShaftSupplyWalk supply = new ShaftSupplyWalk(site, maker, supplier);
            List<String> shafts = supply.codes();
            supply.registerAndShip();
            try (Desk clerk = Desk.signIn(site, "brand-clerk")) {
                new GatePageWalk(maker, clerk, Makers.gate(maker, "Dock 1", supply.product()), shafts).receive();
            }
            maker.settle();
            supply.readTheGatesAnswers();
            supply.giveOneNoticeWithADoubleClick();

            AssemblyWalk assembly = new AssemblyWalk(site, maker, admin, List.of(shafts.get(0), shafts.get(2)));
            assembly.writeTheBill(supply.product());
            assembly.assemble();
            assembly.trace(folder);
            assembly.holdAndRecall();
        }
    }

    @Tag("deep-app")
    @Test
    void aDriversWayShowsOnTheReceiversOpenMap() {
        new TransportWalk(site, maker).walk();
    }

    @Tag("deep-app")
    @Test
    void aDaysCellsComeInByTheLotAndAComplaintEndsWithTheirSupplier() {
        new BatteryCellsWalk(site, maker).walk();
    }

    @Tag("deep-app")
    @Test
    void materialIsBookedInAndWeighed() {
        new MaterialWalk(site, maker).walk();
    }

    @Tag("deep-app")
    @Test
    void aPassportIsDraftedAndAPartnerAddsValues() {
        new PassportWalk(site).writeWithAPartner();
    }

    /** Every tenth form gives a code, a Data Matrix and a link. */
    @Tag("deep-app")
    @Test
    void theGatesCameraReadsLabels(@TempDir Path folder) throws IOException {
        new GateCameraWalk(site, maker).read(10, folder);
    }

    @Tag("deep-app")
    @Test
    void theGatesCameraReadsUnusualLabels(@TempDir Path folder) throws IOException {
        new GateCameraWalk(site, maker).read(TestSize.of("inputs.everyNthForm", 1, 3), folder);
    }

    @Tag("deep-app")
    @Test
    void scannersRaceForTheSamePart() throws Exception {
        new ContentionWalk(site).aPartThatSeveralScannersSeeAtOnceIsAcceptedOnce();
    }

    @Test
    void theDemoHasPartsToTry() {
        new DemoPartsWalk(site).partsAreTracedBothWays();
    }
}
