package com.jitrace.app.sync.chainstatus;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class ChainStatusTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofControlDatabase("first_rules"),
                DatabaseTable.ofControlDatabase("validator_alert"),
                DatabaseTable.ofControlDatabase("web_node_alert"));
    }
}
