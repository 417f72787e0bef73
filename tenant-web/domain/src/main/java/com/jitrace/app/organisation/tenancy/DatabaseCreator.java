package com.jitrace.app.organisation.tenancy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.hibernate.Session;

/** Creates a new organisation's database on the server that has the fewest. A server that fails is passed over. */
@ApplicationScoped
class DatabaseCreator {
    private static final Logger LOG = Logger.getLogger(DatabaseCreator.class.getName());

    private final Databases databases;
    private final DatabaseProvisioner databaseProvisioner;
    private final DatabasePlacements databasePlacements;
    private final Session session;

    @Inject
    DatabaseCreator(
            Databases databases,
            DatabaseProvisioner databaseProvisioner,
            DatabasePlacements databasePlacements,
            Session session) {
        this.databases = databases;
        this.databaseProvisioner = databaseProvisioner;
        this.databasePlacements = databasePlacements;
        this.session = session;
    }

    void create(OrganisationId organisation) {
        databasePlacements.add(organisation, createOnAnyServer(organisation));
    }

    /** Does nothing if an organisation has this database, or if it is gone. */
    void discardUnused(OrganisationId id) {
        Sql unused = Sql.of(
                "SELECT COUNT(*) FROM placement p LEFT JOIN organisation o ON o.id = p.organisation_id WHERE p.organisation_id = ? AND o.id IS NULL",
                id.value());
        if (databases.inControlTransaction(() -> unused.number(session)) == 0) {
            return;
        }
        try {
            databaseProvisioner.discard(databasePlacements.read(id));
            databasePlacements.remove(id);
        } catch (SQLException e) {
            LOG.log(Level.WARNING, "the unused database " + id.databaseName() + " could not be dropped", e);
        }
    }

    private int createOnAnyServer(OrganisationId organisation) {
        List<Integer> servers = databasePlacements.emptiestFirst();
        for (int server : servers.subList(0, servers.size() - 1)) {
            try {
                createOn(server, organisation);
                return server;
            } catch (RuntimeException e) {
                LOG.log(
                        Level.WARNING,
                        "database server " + server
                                + " could not create a new organisation's database; trying the next",
                        e);
            }
        }
        createOn(servers.getLast(), organisation);
        return servers.getLast();
    }

    private void createOn(int server, OrganisationId organisation) {
        DatabasePlacement placement = DatabasePlacement.initial(organisation, server);
        try {
            createTables(placement);
            if (server != DatabaseServers.FIRST) {
                // the administrator's login works there; this shows that the pool does, too
                databases.unopened(organisation, placement, () -> BackupCommitLock.share(session));
            }
        } catch (RuntimeException e) {
            try {
                databaseProvisioner.discard(placement);
            } catch (SQLException further) {
                e.addSuppressed(further);
            }
            throw e;
        }
    }

    private void createTables(DatabasePlacement placement) {
        SchemaVersions newest = databaseProvisioner.newest();
        Sql isOfThisVersion = Sql.of(
                "organisation_version = ? AND read_model_version = ?", newest.organisation(), newest.readModel());
        Sql stored =
                Sql.of("SELECT COALESCE(MAX(empty_database), '') FROM organisation_schema WHERE ?", isOfThisVersion);
        String script =
                databases.inControlTransaction(() -> stored.texts(session)).getFirst();
        String next = databaseProvisioner.create(placement, script);
        if (script.isEmpty()) {
            databases.bookkeeping(() -> {
                Sql.of("UPDATE organisation_schema SET empty_database = ? WHERE ?", next, isOfThisVersion)
                        .execute(session);
                return true;
            });
        }
    }
}
