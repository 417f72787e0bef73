package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.process.Deadline;
import jakarta.json.JsonObject;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Movements of two organisations on the product's own threads. Their rules are tested in tenant-web. */
class MovementIT {
    @RegisterExtension
    static final FreshBrand site = new FreshBrand();

    /** A lock on the sold items makes the brand's read model take as long for this sale as the test wants, like a sale of any size. */
    @Test
    void aLargeSaleOfOneOrganisationDoesNotKeepAnotherOneWaiting() throws SQLException {
        Trade trade = new Trade(site);
        Trade.Goods parcel = trade.shippedToPartner(10);
        Trade.Goods sold = trade.released(200);
        List<String> codes = trade.codes(sold);
        List<JsonObject> sales;
        try (Connection locking = site.connect(site.brand().team().database());
                Statement statement = locking.createStatement()) {
            locking.setAutoCommit(false);
            statement.execute("SELECT * FROM rm_run WHERE ref = '" + sold.batch() + "' FOR UPDATE");
            sales = trade.sellEverySecond(codes);
            assertThat(Deadline.await(Duration.ofMinutes(2), () -> keepsSomebodyWaiting(statement)))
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
