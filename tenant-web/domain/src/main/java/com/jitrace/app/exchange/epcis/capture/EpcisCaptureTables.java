package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.store.EpcisEventTables;
import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class EpcisCaptureTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("epcis_anchor").exported(),
                DatabaseTable.ofOrganisation("epcis_capture")
                        .withKey("number")
                        .deletedAfter(EpcisEventTables.CAPTURES_KEPT, "finished_at", "state = 'ENDED'"),
                DatabaseTable.ofOrganisation("epcis_fault")
                        .withKey("capture", "refuses", "place", "code")
                        // Longer, because a capture without its faults would look like a success.
                        .deletedAfter(EpcisEventTables.CAPTURES_KEPT.plusDays(30), "found_at"),
                DatabaseTable.ofOrganisation("epcis_hold"),
                DatabaseTable.ofOrganisation("epcis_open")
                        .exported()
                        .withKey("capture", "place")
                        .deletedAfter(EpcisEventTables.CAPTURES_KEPT.minusDays(1), "held_at"),
                DatabaseTable.ofOrganisation("epcis_pending"),
                DatabaseTable.ofOrganisation("epcis_step"),
                DatabaseTable.ofControlDatabase("epcis_storage"),
                DatabaseTable.ofOrganisation("epcis_submission"));
    }
}
