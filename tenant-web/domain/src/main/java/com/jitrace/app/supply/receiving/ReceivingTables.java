package com.jitrace.app.supply.receiving;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class ReceivingTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("receiving_gate_count"),
                DatabaseTable.ofOrganisation("receiving_lot").exported(),
                DatabaseTable.ofOrganisation("receiving_part").exported(),
                DatabaseTable.ofOrganisation("receiving_scan").exported(),
                DatabaseTable.ofOrganisation("receiving_wait").exported());
    }
}
