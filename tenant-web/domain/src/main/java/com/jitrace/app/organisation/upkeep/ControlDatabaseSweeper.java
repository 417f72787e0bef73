package com.jitrace.app.organisation.upkeep;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.RetentionPolicy;
import com.jitrace.app.organisation.schema.TableCatalogue;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** Deletes the rows of the control database whose retention has ended. */
@ApplicationScoped
class ControlDatabaseSweeper {
    private static final Duration EACH = Duration.ofHours(1);
    private static final int ROWS_PER_TRANSACTION = 500;

    private final Databases databases;
    private final List<DatabaseTable> tables;
    private final Clock clock;
    private final RetentionRepository retentionRepository;
    private volatile long dueAt;

    @Inject
    ControlDatabaseSweeper(
            Databases databases, TableCatalogue tableCatalogue, Clock clock, RetentionRepository retentionRepository) {
        this.retentionRepository = retentionRepository;
        this.databases = databases;
        this.tables = tableCatalogue.ofControlDatabase();
        this.clock = clock;
    }

    /** Stays due while a table has more such rows than one transaction deletes. */
    void sweepIfDue() {
        long now = clock.millis();
        if (now < dueAt) {
            return;
        }
        dueAt = now + EACH.toMillis();
        if (sweep(now)) {
            dueAt = now;
        }
    }

    /** True when rows are left. */
    boolean sweep(long now) {
        boolean more = false;
        for (DatabaseTable table : tables) {
            for (RetentionPolicy policy : table.retentionPolicies()) {
                int removed = databases.inControlTransaction(
                        () -> retentionRepository.removeExpired(table, policy, now, ROWS_PER_TRANSACTION));
                more |= removed == ROWS_PER_TRANSACTION;
            }
        }
        return more;
    }
}
