package com.jitrace.app.organisation.key;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class KeyTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(DatabaseTable.ofOrganisation("organisation_key"), DatabaseTable.ofOrganisation("party_key"));
    }
}
