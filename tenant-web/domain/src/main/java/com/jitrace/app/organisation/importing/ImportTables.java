package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class ImportTables implements TableOwner {
    /** Long enough for a file that comes once a year. */
    private static final Duration FILE_LAYOUT_KEPT = Duration.ofDays(400);

    private static final Duration FILE_IMPORT_KEPT = Duration.ofDays(30);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("file_import")
                        .exported()
                        // Only committed lists of events stay, so that none is recorded twice.
                        .deletedAfter(FILE_IMPORT_KEPT, "created_at", "commit_key IS NULL AND stage <> 'RUNNING'"),
                DatabaseTable.ofOrganisation("file_layout")
                        .exported()
                        .withKey("layout")
                        .deletedAfter(FILE_LAYOUT_KEPT, "used_at"));
    }
}
