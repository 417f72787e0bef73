package com.jitrace.app.restore;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class RestoreTables implements TableOwner {
    private static final Duration RESTORE_REVIEW_KEPT = Duration.ofDays(365);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofControlDatabase("last_restore"),
                DatabaseTable.ofOrganisation("lost_record").exported().deletedAfter(RESTORE_REVIEW_KEPT, "restored_at"),
                DatabaseTable.ofControlDatabase("pending_restore"),
                DatabaseTable.ofOrganisation("restore_review")
                        .exported()
                        .withKey("restored_at")
                        .deletedAfter(RESTORE_REVIEW_KEPT, "reviewed_at", "reviewed_at > 0"));
    }
}
