package com.jitrace.app.governance.branddomain;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the table that this package owns. */
@Dependent
class BrandDomainTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(DatabaseTable.ofControlDatabase("brand_domain"));
    }
}
