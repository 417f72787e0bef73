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
import org.hibernate.Session;
import org.hibernate.exception.GenericJDBCException;
import org.hibernate.exception.JDBCConnectionException;

/** Does what must come before an organisation's database is used: finds and migrates it when this process first needs it, and marks it as in use. */
@ApplicationScoped
class DatabaseOpener {
    private static final Logger LOG = Logger.getLogger(DatabaseOpener.class.getName());
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(30);
    private static final String NEWEST = "(SELECT MAX(CAST(version AS UNSIGNED)) FROM %s WHERE success)";
    private static final Sql VERSIONS = Sql.of("SELECT " + NEWEST.formatted("flyway_schema_history")
            + " AS organisation_version, " + NEWEST.formatted("rm_schema_history") + " AS read_model_version");

    private final Databases databases;
    private final DatabaseProvisioner databaseProvisioner;
    private final UnfinishedWorkTracker unfinishedWorkTracker;
    private final DatabasePlacements databasePlacements;
    private final Map<OrganisationId, DatabasePlacement> opened = new ConcurrentHashMap<>();
    private final Map<OrganisationId, ReentrantLock> migrating = new ConcurrentHashMap<>();
    private final Cache<DatabasePlacement, RuntimeException> failures =
            Caffeine.newBuilder().expireAfterWrite(PAUSE_AFTER_FAILURE).build();
    private final Session session;

    @Inject
    DatabaseOpener(
            Databases databases,
            DatabaseProvisioner databaseProvisioner,
            UnfinishedWorkTracker unfinishedWorkTracker,
            DatabasePlacements databasePlacements,
            Session session) {
        this.databases = databases;
        this.databaseProvisioner = databaseProvisioner;
        this.unfinishedWorkTracker = unfinishedWorkTracker;
        this.databasePlacements = databasePlacements;
        this.session = session;
    }

    /** Returns where the database was last seen; only the first call asks the control database. */
    DatabasePlacement open(OrganisationId organisation, boolean countsAsUse) {
        DatabasePlacement placement = opened.get(organisation);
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
    boolean hasMoved(OrganisationId organisation, DatabasePlacement placement) {
        if (DatabaseDeadline.current()
                .filter(deadline -> deadline.hasFailed(DatabaseServers.FIRST))
                .isPresent()) {
            // it cannot be asked, and opening the database again would add to an overload
            return false;
        }
        opened.remove(organisation, placement);
        return !databasePlacements.read(organisation).equals(placement);
    }

    private DatabasePlacement findAndMigrate(OrganisationId organisation) {
        while (true) {
            DatabasePlacement placement = databasePlacements.read(organisation);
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
            unfinishedWorkTracker.noteUse(organisation);
        } catch (GenericJDBCException e) {
            LOG.log(Level.WARNING, "could not mark organisation {0} as in use: {1}", new Object[] {
                organisation, e.getSQLException()
            });
        }
    }

    private void migrate(OrganisationId organisation, DatabasePlacement placement) {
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

    private boolean isUpToDate(OrganisationId organisation, DatabasePlacement placement) {
        try {
            SchemaVersions stored = databases
                    .unopened(organisation, placement, () -> VERSIONS.list(session, SchemaVersions::read))
                    .getFirst();
            return !databaseProvisioner.newest().isNewerThan(stored);
        } catch (JDBCConnectionException e) {
            throw e;
        } catch (JDBCException e) {
            LOG.log(Level.FINE, "a database is not readable yet; its roles may be missing after a restore or move", e);
            return false;
        }
    }

    private void provision(OrganisationId organisation, DatabasePlacement placement) {
        RuntimeException recent = failures.getIfPresent(placement);
        if (recent != null) {
            throw new IllegalStateException(
                    "the database of organisation " + organisation + " could not be migrated", recent);
        }
        try {
            databaseProvisioner.upgrade(placement);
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
