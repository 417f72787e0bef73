package com.jitrace.app.sync.routing;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class RoutingTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofControlDatabase("block_audience"),
                DatabaseTable.ofControlDatabase("routed_run"),
                DatabaseTable.ofControlDatabase("routed_subject"),
                DatabaseTable.ofControlDatabase("routed_unit"),
                DatabaseTable.ofControlDatabase("routed_unit_step"),
                DatabaseTable.ofControlDatabase("shipped_run"),
                DatabaseTable.ofControlDatabase("shipped_unit"));
    }
}
