package com.jitrace.app.goods.lot;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class LotTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("material").exported(),
                DatabaseTable.ofOrganisation("production_lot").exported().versioned());
    }
}
