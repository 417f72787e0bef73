package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.rules.TestSize;
import jakarta.json.JsonObject;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Requests that meet each other on the product's own threads. Their rules are tested in tenant-web. */
public record ContentionWalk(FreshBrand site) {
    private static final int PARTS = TestSize.of("gate.raced", 12, 6);
    private static final int SCANNERS = 4;
    private static final int SCANS_OF_EACH = 10;

    /** While the receipt of the first scan is on its way to the chain, the others must not accept the part again. */
    public void aPartThatSeveralScannersSeeAtOnceIsAcceptedOnce() throws Exception {
        Trade trade = new Trade(site, site.partnerName());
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

    /** A lock on the sold items makes the brand's read model take as long for this sale as the test wants, like a sale of any size. */
    public void aLargeSaleOfOneOrganisationDoesNotKeepAnotherOneWaiting() throws SQLException {
        Trade trade = new Trade(site, site.partnerName());
        Trade.Goods parcel = trade.shippedToPartner(10);
        site.awaitProjected();
        Trade.Goods sold = trade.released(200);
        List<String> codes = trade.codes(sold);
        List<JsonObject> sales;
        try (Connection locking = site.connect(site.brand().team().database());
                Statement statement = locking.createStatement()) {
            locking.setAutoCommit(false);
            statement.execute("SELECT * FROM rm_run WHERE ref = '" + sold.batch() + "' FOR UPDATE");
            sales = trade.sellEverySecond(codes);
            assertThat(DeadlinePoller.await(Duration.ofMinutes(2), () -> keepsSomebodyWaiting(statement)))
                    .as("the sale is being projected")
                    .isTrue();
            trade.partnerReceives(parcel);
            locking.rollback();
        }
        sales.forEach(trade.brand::awaitFinal);
    }

    /** The server refreshes its tables of locks only when nobody has read them for 100 ms, so this asks for a counter. */
    private static boolean keepsSomebodyWaiting(Statement locking) {
        try (ResultSet waits = locking.executeQuery("SHOW GLOBAL STATUS LIKE 'Innodb_row_lock_current_waits'")) {
            return waits.next() && waits.getInt(2) > 0;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
