package com.jitrace.app.supply.part;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class PartTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("part_allotment").exported(),
                DatabaseTable.ofOrganisation("part_draw").exported(),
                DatabaseTable.ofOrganisation("part_number").exported(),
                DatabaseTable.ofOrganisation("part_record").exported(),
                DatabaseTable.ofOrganisation("part_seal").exported(),
                DatabaseTable.ofOrganisation("part_specification").exported());
    }
}
