package com.jitrace.app.organisation.tenancy;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.hibernate.JDBCException;
import org.hibernate.exception.GenericJDBCException;
import org.hibernate.exception.JDBCConnectionException;

/** Does what must come before an organisation's database is used: finds and migrates it when this process first needs it, and marks it as in use. */
@ApplicationScoped
class OpeningDatabases {
    private static final Logger LOG = Logger.getLogger(OpeningDatabases.class.getName());
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(30);
    private static final String NEWEST = "(SELECT MAX(CAST(version AS UNSIGNED)) FROM %s WHERE success)";
    private static final Sql VERSIONS = Sql.of("SELECT " + NEWEST.formatted("flyway_schema_history")
            + " AS organisation_version, " + NEWEST.formatted("rm_schema_history") + " AS read_model_version");

    private final Databases databases;
    private final Provisioning provisioning;
    private final OrganisationActivity activity;
    private final Placements placements;
    private final Map<OrganisationId, Placement> opened = new ConcurrentHashMap<>();
    private final Map<OrganisationId, ReentrantLock> migrating = new ConcurrentHashMap<>();
    private final Cache<Placement, RuntimeException> failures =
            Caffeine.newBuilder().expireAfterWrite(PAUSE_AFTER_FAILURE).build();

    @Inject
    OpeningDatabases(
            Databases databases, Provisioning provisioning, OrganisationActivity activity, Placements placements) {
        this.databases = databases;
        this.provisioning = provisioning;
        this.activity = activity;
        this.placements = placements;
    }

    /** Returns where the database was last seen; only the first call asks the control database. */
    Placement open(OrganisationId organisation, boolean countsAsUse) {
        Placement placement = opened.get(organisation);
        if (placement == null) {
            placement = findAndMigrate(organisation);
            opened.put(organisation, placement);
        }
        if (countsAsUse) {
            noteUse(organisation);
        }
        return placement;
    }

    /** Forgets the placement and asks the control database. Throws while a move is running. */
    boolean hasMoved(OrganisationId organisation, Placement placement) {
        if (DatabaseDeadline.current()
                .filter(deadline -> deadline.hasFailed(DatabaseServers.FIRST))
                .isPresent()) {
            // it cannot be asked, and opening the database again would add to an overload
            return false;
        }
        opened.remove(organisation, placement);
        return !placements.read(organisation).equals(placement);
    }

    private Placement findAndMigrate(OrganisationId organisation) {
        while (true) {
            Placement placement = placements.read(organisation);
            try {
                // before the lock, so that threads do not queue for a server that is down
                if (!isUpToDate(organisation, placement)) {
                    migrate(organisation, placement);
                }
                return placement;
            } catch (RuntimeException e) {
                if (!hasMoved(organisation, placement)) {
                    throw e;
                }
            }
        }
    }

    /** A server that takes no changes, as with a full disk, shall still give verdicts. */
    private void noteUse(OrganisationId organisation) {
        try {
            activity.noteUse(organisation);
        } catch (GenericJDBCException e) {
            LOG.log(Level.WARNING, "could not mark organisation {0} as in use: {1}", new Object[] {
                organisation, e.getSQLException()
            });
        }
    }

    private void migrate(OrganisationId organisation, Placement placement) {
        ReentrantLock lock = migrating.computeIfAbsent(organisation, first -> new ReentrantLock());
        lock.lock();
        try {
            if (!isUpToDate(organisation, placement)) {
                provision(organisation, placement);
            }
        } finally {
            lock.unlock();
        }
    }

    private boolean isUpToDate(OrganisationId organisation, Placement placement) {
        try {
            SchemaVersions stored = databases
                    .unopened(organisation, placement, session -> VERSIONS.list(session, SchemaVersions::read))
                    .getFirst();
            return !provisioning.newest().isNewerThan(stored);
        } catch (JDBCConnectionException e) {
            throw e;
        } catch (JDBCException e) {
            LOG.log(Level.FINE, "a database is not readable yet; its roles may be missing after a restore or move", e);
            return false;
        }
    }

    private void provision(OrganisationId organisation, Placement placement) {
        RuntimeException recent = failures.getIfPresent(placement);
        if (recent != null) {
            throw new IllegalStateException(
                    "the database of organisation " + organisation + " could not be migrated", recent);
        }
        try {
            provisioning.upgrade(placement);
        } catch (RuntimeException e) {
            failures.put(placement, e);
            LOG.log(
                    Level.SEVERE,
                    "the database of organisation " + organisation + " could not be migrated; will retry",
                    e);
            throw e;
        }
    }
}
