package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class CustomerTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofControlDatabase("customer_plan"),
                DatabaseTable.ofOrganisation("customer_state").exported(),
                DatabaseTable.ofControlDatabase("licence_plan"),
                DatabaseTable.ofControlDatabase("licence_request"));
    }
}
