package com.jitrace.app.consumer.unsealing;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class UnsealingTables implements TableOwner {
    private static final Duration UNSEALING_CHECK_KEPT = Duration.ofDays(400);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("unsealing").exported(),
                DatabaseTable.ofOrganisation("unsealing_check")
                        .exported()
                        .withKey("ref", "item_index", "day_start", "area")
                        .deletedAfter(UNSEALING_CHECK_KEPT, "day_start"));
    }
}
