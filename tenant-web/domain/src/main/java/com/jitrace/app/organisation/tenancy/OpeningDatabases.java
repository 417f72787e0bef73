package com.jitrace.app.organisation.tenancy;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.hibernate.JDBCException;
import org.hibernate.exception.GenericJDBCException;
import org.hibernate.exception.JDBCConnectionException;

/** Does what must come before an organisation's database is used: migrates it when this process first needs it, and marks it as in use. */
@ApplicationScoped
class OpeningDatabases {
    private static final Logger LOG = Logger.getLogger(OpeningDatabases.class.getName());
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(30);
    private static final String NEWEST = "(SELECT MAX(CAST(version AS UNSIGNED)) FROM %s WHERE success)";
    private static final Sql VERSIONS = Sql.of(
            "SELECT " + NEWEST.formatted("flyway_schema_history") + ", " + NEWEST.formatted("rm_schema_history"));

    private final Databases databases;
    private final Provisioning provisioning;
    private final OrganisationActivity activity;
    private final Set<OrganisationId> migrated = ConcurrentHashMap.newKeySet();
    private final Map<OrganisationId, ReentrantLock> migrating = new ConcurrentHashMap<>();
    private final Cache<OrganisationId, RuntimeException> failures =
            Caffeine.newBuilder().expireAfterWrite(PAUSE_AFTER_FAILURE).build();

    @Inject
    OpeningDatabases(Databases databases, Provisioning provisioning, OrganisationActivity activity) {
        this.databases = databases;
        this.provisioning = provisioning;
        this.activity = activity;
    }

    void open(OrganisationId organisation, boolean countsAsUse) {
        if (!migrated.contains(organisation)) {
            migrate(organisation);
        }
        if (countsAsUse) {
            noteUse(organisation);
        }
    }

    /** A server that takes no changes, as with a full disk, shall still give verdicts. */
    private void noteUse(OrganisationId organisation) {
        try {
            activity.noteUse(organisation);
        } catch (GenericJDBCException e) {
            LOG.log(Level.WARNING, "the use of organisation {0} could not be noted: {1}", new Object[] {
                organisation, e.getSQLException()
            });
        }
    }

    private void migrate(OrganisationId organisation) {
        ReentrantLock lock = migrating.computeIfAbsent(organisation, first -> new ReentrantLock());
        lock.lock();
        try {
            if (!migrated.contains(organisation) && !isUpToDate(organisation)) {
                provision(organisation);
            }
            migrated.add(organisation);
        } finally {
            lock.unlock();
        }
    }

    private boolean isUpToDate(OrganisationId organisation) {
        try {
            return databases
                    .unopened(organisation, session -> VERSIONS.list(session, SchemaVersions::read))
                    .getFirst()
                    .equals(provisioning.newest());
        } catch (JDBCConnectionException e) {
            throw e;
        } catch (JDBCException e) {
            LOG.log(Level.FINE, "a database cannot be read yet, as after a restore, which brings no roles", e);
            return false;
        }
    }

    private void provision(OrganisationId organisation) {
        RuntimeException recent = failures.getIfPresent(organisation);
        if (recent != null) {
            throw new IllegalStateException(
                    "the database of organisation " + organisation + " could not be brought up to date", recent);
        }
        try {
            provisioning.upgrade(organisation);
        } catch (RuntimeException e) {
            failures.put(organisation, e);
            LOG.log(
                    Level.SEVERE,
                    "the database of organisation " + organisation
                            + " could not be brought up to date; it is tried again",
                    e);
            throw e;
        }
    }
}
