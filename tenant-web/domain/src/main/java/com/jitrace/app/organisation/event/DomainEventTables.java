package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class DomainEventTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("domain_event"),
                DatabaseTable.ofOrganisation("event_counter"),
                DatabaseTable.ofOrganisation("event_cursor"),
                DatabaseTable.ofOrganisation("event_retry"));
    }
}
