package com.jitrace.app.organisation.tenancy;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class TenancyTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofControlDatabase("database_server"),
                DatabaseTable.ofControlDatabase("organisation"),
                DatabaseTable.ofControlDatabase("organisation_activity"),
                DatabaseTable.ofControlDatabase("organisation_schema"),
                DatabaseTable.ofControlDatabase("party"),
                DatabaseTable.ofControlDatabase("placement"),
                DatabaseTable.ofControlDatabase("public_address"),
                DatabaseTable.ofOrganisation("table_version"));
    }
}
