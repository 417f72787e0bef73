package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class OutboxTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(DatabaseTable.ofOrganisation("outbox").exported(), DatabaseTable.ofOrganisation("outbox_lease"));
    }
}
