package com.jitrace.app.restore;

import com.jitrace.app.exchange.route.IntegrationRouteRepository;
import com.jitrace.app.goods.packing.SsccSkipper;
import com.jitrace.app.organisation.event.EventLog;
import com.jitrace.app.organisation.tenancy.DatabaseProvisioner;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;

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
    private final SsccSkipper ssccSkipper;
    private final EventLog eventLog;
    private final Databases databases;
    private final IntegrationRouteRepository integrationRouteRepository;

    @Inject
    RestoreNumberSkipper(
            DatabaseProvisioner databaseProvisioner,
            EventLog eventLog,
            Databases databases,
            IntegrationRouteRepository integrationRouteRepository,
            SsccSkipper ssccSkipper) {
        this.ssccSkipper = ssccSkipper;
        this.databaseProvisioner = databaseProvisioner;
        this.eventLog = eventLog;
        this.databases = databases;
        this.integrationRouteRepository = integrationRouteRepository;
    }

    void skip(OrganisationId organisation, PendingRestore restore) {
        long restoredAt = restore.restoredAt();
        long next = restoredAt * NUMBERS_PER_MILLI_MAX;
        // comes first, because it migrates the database of an older backup
        eventLog.skipTo(organisation, next);
        databases.inTransaction(organisation, () -> {
            integrationRouteRepository.skipFileNumbersTo(restoredAt / MILLIS_PER_FILE_MIN);
            return true;
        });
        databaseProvisioner.raiseNextIds(
                organisation, table -> table.equals("alert") ? restoredAt / MILLIS_PER_CASE_MIN : next);
        if (restore.mayLoseChanges()) {
            ssccSkipper.skip(
                    organisation,
                    Duration.ofMillis(restoredAt - Math.max(restore.backupAt(), restore.stopsKnownUntil())));
        }
    }
}
