package com.jitrace.app.channel.casework;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class CaseworkTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("case_entry").exported(),
                DatabaseTable.ofOrganisation("case_photo").exported(),
                DatabaseTable.ofOrganisation("case_report").exported());
    }
}
