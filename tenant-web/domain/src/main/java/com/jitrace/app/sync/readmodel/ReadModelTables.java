package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class ReadModelTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("rm_authorisation").versioned(),
                DatabaseTable.ofOrganisation("rm_batch").versioned(),
                DatabaseTable.ofOrganisation("rm_cursor"),
                DatabaseTable.ofOrganisation("rm_event").versionedInPart(ItemEventRepository.BUSINESS_STEPS),
                DatabaseTable.ofOrganisation("rm_flow").versioned(),
                DatabaseTable.ofOrganisation("rm_holding").versioned(),
                DatabaseTable.ofOrganisation("rm_licence"),
                DatabaseTable.ofOrganisation("rm_lot").versioned(),
                DatabaseTable.ofOrganisation("rm_opened"),
                DatabaseTable.ofOrganisation("rm_own_key").exported(),
                DatabaseTable.ofOrganisation("rm_part"),
                DatabaseTable.ofOrganisation("rm_party"),
                DatabaseTable.ofOrganisation("rm_product").versioned(),
                DatabaseTable.ofOrganisation("rm_recall").versioned(),
                DatabaseTable.ofOrganisation("rm_run").exported(),
                DatabaseTable.ofOrganisation("rm_shipment"),
                DatabaseTable.ofOrganisation("rm_stock"),
                DatabaseTable.ofOrganisation("rm_stock_event"),
                DatabaseTable.ofOrganisation("rm_unit"),
                DatabaseTable.ofOrganisation("rm_unit_event"));
    }
}
