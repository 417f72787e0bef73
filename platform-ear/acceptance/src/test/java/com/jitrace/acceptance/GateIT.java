package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.TestSize;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The receiving gate while the product's own threads send its receipts to the chain. Its rules are tested in tenant-web. */
class GateIT {
    private static final int PARTS = TestSize.of("gate.raced", 12, 6);
    private static final int SCANNERS = 4;
    private static final int SCANS_OF_EACH = 10;

    @RegisterExtension
    static final FreshBrand site = new FreshBrand();

    /** While the receipt of the first scan is on its way to the chain, the others must not accept the part again. */
    @Test
    void aPartThatSeveralScannersSeeAtOnceIsAcceptedOnce() throws Exception {
        Trade trade = new Trade(site);
        List<String> parts = trade.partsForTheGate(PARTS);
        String gate = trade.openGate();
        try (ExecutorService scanners = Executors.newFixedThreadPool(SCANNERS)) {
            for (String part : parts) {
                Callable<String> scan = () -> trade.scan(gate, part);
                List<String> decisions = new ArrayList<>();
                for (Future<String> one : scanners.invokeAll(Collections.nCopies(SCANNERS * SCANS_OF_EACH, scan))) {
                    decisions.add(one.get());
                }
                assertThat(decisions).containsOnlyOnce("ACCEPT").containsOnly("ACCEPT", "REJECT ALREADY_RECEIVED");
            }
        }
    }
}
