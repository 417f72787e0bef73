package com.jitrace.app.sync.projection;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class GoodsSumProjectorTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final OrganisationId ORGANISATION =
            APPLICATION.the(OrganisationDirectory.class).prepare();
    private static final PartyId SHOP = new PartyId("c".repeat(32));
    private static final long DAY_MILLIS = 86_400_000;
    private static final ItemState IN_STOCK =
            ItemState.UNTOLD.withStatus(ItemState.RELEASED).withCustodian(new PartyId("b".repeat(32)));
    private static final ItemState SENT = IN_STOCK.withAddressee(SHOP);

    private static void onDay(int day, int items, ItemState from, ItemState to) {
        APPLICATION.the(Databases.class).inTransaction(ORGANISATION, () -> {
            GoodsSumProjector sums = new GoodsSumProjector(
                    APPLICATION.the(ProjectionRepository.class),
                    APPLICATION.the(ShipmentRepository.class),
                    APPLICATION.the(BatchLotAndProductQueries.class));
            sums.changed(new BatchRef("7F3KQ"), new ItemStateRun(0, items - 1, from), to, 0);
            sums.write(day * DAY_MILLIS, new GoodsFlowProjector(APPLICATION.the(ProjectionRepository.class)));
            return true;
        });
    }

    private static long lateFromDay() {
        return TestSessions.inTransaction(ORGANISATION, Sql.of("SELECT MAX(due) FROM rm_holding")::number) / DAY_MILLIS;
    }

    @Test
    void goodsAreLateAfterTwoDaysUntilTheirWayHasAUsualTimeAndTheOldestOpenShipmentCounts() {
        onDay(1, 100, ItemState.UNTOLD, IN_STOCK);
        int day = 1;
        for (int days : List.of(30, 8, 10)) {
            onDay(day, 5, IN_STOCK, SENT);
            assertThat(lateFromDay()).isEqualTo(day + 2);
            day += days;
            onDay(day, 5, SENT, IN_STOCK.withCustodian(SHOP));
            assertThat(lateFromDay()).isZero();
        }
        onDay(100, 5, IN_STOCK, SENT);
        onDay(104, 5, IN_STOCK, SENT);
        onDay(110, 4, SENT, IN_STOCK.withCustodian(SHOP));
        assertThat(lateFromDay()).isEqualTo(115);
        onDay(111, 1, SENT, IN_STOCK.withCustodian(SHOP));
        assertThat(lateFromDay()).isEqualTo(119);
    }
}
