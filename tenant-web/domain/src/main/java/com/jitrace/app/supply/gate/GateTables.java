package com.jitrace.app.supply.gate;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class GateTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("part_sampling_plan").exported(),
                DatabaseTable.ofOrganisation("receiving_gate").exported(),
                DatabaseTable.ofOrganisation("receiving_gate_part").exported());
    }
}
