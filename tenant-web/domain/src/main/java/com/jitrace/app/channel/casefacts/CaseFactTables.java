package com.jitrace.app.channel.casefacts;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the table that this package owns. */
@Dependent
class CaseFactTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(DatabaseTable.ofOrganisation("case_item").exported());
    }
}
