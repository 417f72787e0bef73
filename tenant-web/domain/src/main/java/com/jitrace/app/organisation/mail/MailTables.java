package com.jitrace.app.organisation.mail;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class MailTables implements TableOwner {
    private static final Duration KEPT_FOR = Duration.ofDays(30);
    private static final Duration USAGE_KEPT_FOR = Duration.ofDays(2);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofControlDatabase("mail_turn"),
                DatabaseTable.ofControlDatabase("mail_usage").deletedAfter(USAGE_KEPT_FOR, "hour_at"),
                DatabaseTable.ofControlDatabase("queued_mail").deletedAfter(KEPT_FOR, "created_at"));
    }
}
