package com.jitrace.app.goods.delivery;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class DeliveryTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("delivery_report").exported().versioned(),
                DatabaseTable.ofOrganisation("discrepancy").exported());
    }
}
