package com.jitrace.app.insight.industry;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the table that this package owns. */
@Dependent
class PackFindingTables implements TableOwner {
    private static final Duration PACK_FINDING_KEPT = Duration.ofDays(730);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(DatabaseTable.ofOrganisation("pack_finding")
                .exported()
                .withKey("leaf_index", "pack", "code")
                .deletedAfter(PACK_FINDING_KEPT, "found_at"));
    }
}
