package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the table that this package owns. */
@Dependent
class JobTables implements TableOwner {
    /** The job of a file of parts stays, because it shows that the file was recorded. */
    private static final Duration JOB_KEPT = Duration.ofDays(365);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("job")
                        .deletedAfter(
                                JOB_KEPT,
                                "ended_at",
                                "ended_at > 0 AND result_until = 0 AND NOT EXISTS (SELECT 1 FROM file_import p WHERE p.job_id = job.id)"));
    }
}
