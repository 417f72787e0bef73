package com.jitrace.app.supply.part;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.table.TableSlots;
import com.jitrace.app.testing.FullSlots;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ImportingRecordsTest {
    private final TestApplication application = TestApplication.running();

    @Test
    void everyStepThatHasTheTableInMemoryWaitsForASlot() throws Exception {
        TestOrganisation supplier = TestOrganisation.partner(application, "Tables");
        ImportingRecords importing = application.the(ImportingRecords.class);
        String id = "a".repeat(32);
        ImportingRecords.Wish wish = new ImportingRecords.Wish(false, false, Optional.empty());
        for (Supplier<ImportingRecords.Outcome> step : List.<Supplier<ImportingRecords.Outcome>>of(
                () -> importing.read(new byte[0]), () -> importing.look(id), () -> importing.commit(id, wish))) {
            assertThat(FullSlots.holdUp(TableSlots.SLOTS, () -> supplier.as(Role.SUPPLIER, step)))
                    .isInstanceOf(ImportingRecords.NotTaken.class);
        }
    }
}
