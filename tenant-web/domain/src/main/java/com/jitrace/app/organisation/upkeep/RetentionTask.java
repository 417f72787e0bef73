package com.jitrace.app.organisation.upkeep;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.RetentionPolicy;
import com.jitrace.app.organisation.schema.TableCatalogue;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** Deletes the rows of an organisation whose retention has ended. */
@ApplicationScoped
class RetentionTask implements ScheduledTask {
    /** So that an organisation is not woken for each row. */
    private static final Duration LATE_BY = Duration.ofHours(1);

    private static final int ROWS_PER_TRANSACTION = 500;

    /** Other organisations have their turn then. The rest follows at the next look. */
    private static final int TRANSACTIONS_MAX = 100;

    private final Databases databases;
    private final List<DatabaseTable> tables;
    private final Clock clock;
    private final RetentionRepository retentionRepository;

    @Inject
    RetentionTask(
            Databases databases, TableCatalogue tableCatalogue, Clock clock, RetentionRepository retentionRepository) {
        this.databases = databases;
        this.tables = tableCatalogue.ofOrganisations();
        this.clock = clock;
        this.retentionRepository = retentionRepository;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> {
            long first = tables.stream()
                    .flatMap(table -> table.retentionPolicies().stream()
                            .flatMap(policy -> retentionRepository.firstExpiry(table, policy).stream()))
                    .min(Long::compare)
                    .orElse(NEVER);
            return first == NEVER ? NEVER : first + LATE_BY.toMillis();
        };
    }

    @Override
    public void run(OrganisationId organisation) {
        for (DatabaseTable table : tables) {
            table.retentionPolicies().forEach(policy -> removeExpired(organisation, table, policy));
        }
    }

    private void removeExpired(OrganisationId organisation, DatabaseTable table, RetentionPolicy policy) {
        int removed = ROWS_PER_TRANSACTION;
        for (int done = 0; done < TRANSACTIONS_MAX && removed == ROWS_PER_TRANSACTION; done++) {
            removed = databases.inTransaction(
                    organisation,
                    () -> retentionRepository.removeExpired(table, policy, clock.millis(), ROWS_PER_TRANSACTION));
        }
    }
}
