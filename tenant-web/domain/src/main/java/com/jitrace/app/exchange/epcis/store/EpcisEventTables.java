package com.jitrace.app.exchange.epcis.store;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
public class EpcisEventTables implements TableOwner {
    /** For ended captures; their events stay. Longer than the chain allows corrections, so that a late declaration is told why it fails. */
    public static final Duration CAPTURES_KEPT = Duration.ofDays(90);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("epcis_counter"),
                DatabaseTable.ofOrganisation("epcis_entry"),
                DatabaseTable.ofOrganisation("epcis_event").exported(),
                DatabaseTable.ofOrganisation("epcis_movement")
                        .withKey("event_key")
                        .deletedAfter(CAPTURES_KEPT, "moved_at"),
                DatabaseTable.ofOrganisation("epcis_term"));
    }
}
