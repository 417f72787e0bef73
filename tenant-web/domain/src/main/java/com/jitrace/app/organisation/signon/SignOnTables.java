package com.jitrace.app.organisation.signon;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class SignOnTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofControlDatabase("identity_provider"),
                DatabaseTable.ofControlDatabase("provider_grant"));
    }
}
