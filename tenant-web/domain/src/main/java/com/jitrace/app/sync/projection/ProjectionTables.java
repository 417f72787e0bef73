package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class ProjectionTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofControlDatabase("batch_reference"),
                DatabaseTable.ofControlDatabase("projection_cursor"),
                DatabaseTable.ofOrganisation("read_model_rebuild"));
    }
}
