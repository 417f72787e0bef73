package com.jitrace.app.goods.serial.store;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class SerialTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("linked_batch").exported().versioned(),
                DatabaseTable.ofOrganisation("linked_code").exported(),
                DatabaseTable.ofOrganisation("serial_adoption").exported().versioned(),
                DatabaseTable.ofOrganisation("serial_block"),
                DatabaseTable.ofOrganisation("serial_index"),
                DatabaseTable.ofOrganisation("serial_key"),
                DatabaseTable.ofOrganisation("serial_tree"));
    }
}
