package com.jitrace.app.restore;

import com.jitrace.app.exchange.route.IntegrationRouteRepository;
import com.jitrace.app.organisation.event.EventLog;
import com.jitrace.app.organisation.tenancy.DatabaseProvisioner;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;

/**
 * Lets the numbers that others have seen go on above all that were given before a restore. They are taken from the clock: a fixed gap would give
 * the same ones again when a backup is restored twice.
 */
@ApplicationScoped
class RestoreNumberSkipper {
    /** No organisation takes more numbers on average. The results stay below 2^53, up to which JavaScript counts exactly. */
    private static final long NUMBERS_PER_MILLI_MAX = 10;

    /** People read the numbers of cases, so they are kept shorter. */
    private static final long MILLIS_PER_CASE_MIN = 1_000;

    private static final long MILLIS_PER_FILE_MIN = 1_000;

    private final DatabaseProvisioner databaseProvisioner;
    private final EventLog eventLog;
    private final Databases databases;
    private final IntegrationRouteRepository integrationRouteRepository;

    @Inject
    RestoreNumberSkipper(
            DatabaseProvisioner databaseProvisioner,
            EventLog eventLog,
            Databases databases,
            IntegrationRouteRepository integrationRouteRepository) {
        this.databaseProvisioner = databaseProvisioner;
        this.eventLog = eventLog;
        this.databases = databases;
        this.integrationRouteRepository = integrationRouteRepository;
    }

    void skip(OrganisationId organisation, long restoredAt) {
        long next = restoredAt * NUMBERS_PER_MILLI_MAX;
        // comes first, because it migrates the database of an older backup
        eventLog.skipTo(organisation, next);
        databases.inTransaction(organisation, () -> {
            integrationRouteRepository.skipFileNumbersTo(restoredAt / MILLIS_PER_FILE_MIN);
            return true;
        });
        databaseProvisioner.raiseNextIds(
                organisation,
                Map.of(
                        "outbox",
                        next,
                        "notice",
                        next,
                        "security_event",
                        next,
                        "part_order",
                        next,
                        "alert",
                        restoredAt / MILLIS_PER_CASE_MIN));
    }
}
