package com.jitrace.app.supply.hold;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class PartHoldTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("part_hold").exported().versioned(),
                DatabaseTable.ofOrganisation("stopped_sale").exported(),
                DatabaseTable.ofOrganisation("supplier_lot").exported().versioned());
    }
}
