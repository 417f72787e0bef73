package com.jitrace.app.governance.territory;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the table that this package owns. */
@Dependent
class TerritoryTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(DatabaseTable.ofOrganisation("territory").exported().versioned());
    }
}
