package com.jitrace.app.organisation.site;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class SiteTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("console_zone").exported().versioned(),
                DatabaseTable.ofOrganisation("site").exported().versioned(),
                DatabaseTable.ofOrganisation("site_staff").exported());
    }
}
