package com.jitrace.app.organisation.mail;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the table that this package owns. */
@Dependent
class MailTables implements TableOwner {
    private static final Duration KEPT_FOR = Duration.ofDays(30);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(DatabaseTable.ofControlDatabase("queued_mail").deletedAfter(KEPT_FOR, "created_at"));
    }
}
