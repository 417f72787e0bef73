package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the table that this package owns. */
@Dependent
class NotificationTables implements TableOwner {
    /** Longer than their events, which could otherwise notify again. */
    private static final Duration NOTICE_KEPT = Duration.ofDays(365);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(DatabaseTable.ofOrganisation("notice").deletedAfter(NOTICE_KEPT, "told_at"));
    }
}
