package com.jitrace.app.supply.assembly;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class AssemblyTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("bench_step").exported(),
                DatabaseTable.ofOrganisation("bill_line").exported(),
                DatabaseTable.ofOrganisation("bill_of_material").exported());
    }
}
