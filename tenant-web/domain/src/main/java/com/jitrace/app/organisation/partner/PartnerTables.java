package com.jitrace.app.organisation.partner;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class PartnerTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("partner").exported().versioned(),
                DatabaseTable.ofOrganisation("partner_addressee").exported(),
                DatabaseTable.ofOrganisation("partner_lock"),
                DatabaseTable.ofControlDatabase("partnership"));
    }
}
