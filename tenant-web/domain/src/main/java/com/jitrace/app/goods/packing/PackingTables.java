package com.jitrace.app.goods.packing;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class PackingTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("packing_lock"),
                DatabaseTable.ofOrganisation("packing_station")
                        .withKey("account_id")
                        .deletedAfter(Duration.ofDays(30), "changed_at"),
                DatabaseTable.ofOrganisation("sscc_serial").exported());
    }
}
