package com.jitrace.app.organisation.idempotency;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the table that this package owns. */
@Dependent
class IdempotencyTables implements TableOwner {
    private static final Duration IDEMPOTENCY_KEPT = Duration.ofDays(7);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(DatabaseTable.ofOrganisation("idempotency")
                .withKey("account_id", "idem_key")
                .deletedAfter(IDEMPOTENCY_KEPT, "created_at"));
    }
}
