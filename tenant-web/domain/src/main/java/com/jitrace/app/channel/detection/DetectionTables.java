package com.jitrace.app.channel.detection;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the table that this package owns. */
@Dependent
class DetectionTables implements TableOwner {
    /** As long as consumers' checks, the other evidence of alerts. */
    private static final Duration REFUSED_ATTEMPT_KEPT = Duration.ofDays(400);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(DatabaseTable.ofOrganisation("refused_attempt")
                .exported()
                .withKey("party", "ref", "first_index", "last_index", "act")
                .deletedAfter(REFUSED_ATTEMPT_KEPT, "attempted_at"));
    }
}
