package com.jitrace.app.organisation.tenancy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Moves the organisations' databases to this version, and notices when a newer version does that. */
@ApplicationScoped
public class DatabaseUpgrader {
    private final Databases databases;
    private final DatabaseProvisioner databaseProvisioner;
    private final NewerSchemaGuard newerSchemaGuard;
    private final Session session;

    @Inject
    DatabaseUpgrader(
            Databases databases,
            DatabaseProvisioner databaseProvisioner,
            NewerSchemaGuard newerSchemaGuard,
            Session session) {
        this.databases = databases;
        this.databaseProvisioner = databaseProvisioner;
        this.newerSchemaGuard = newerSchemaGuard;
        this.session = session;
    }

    /** Has each database migrated in the background, or when it is needed earlier. False if another node has begun that. */
    public boolean begin() {
        SchemaVersions newest = databaseProvisioner.newest();
        return databases.inControlTransaction(() -> {
            SchemaVersions stored = Sql.of(
                            "SELECT organisation_version, read_model_version FROM organisation_schema FOR UPDATE")
                    .list(session, SchemaVersions::read)
                    .getFirst();
            if (!newest.isNewerThan(stored)) {
                return false;
            }
            Sql.of(
                            "UPDATE organisation_schema SET organisation_version = ?, read_model_version = ?, empty_database = ''",
                            newest.organisation(),
                            newest.readModel())
                    .execute(session);
            UnfinishedWorkTracker.markAll(session);
            return true;
        });
    }

    /** Stops this node's use of the databases if a newer version has migrated them meanwhile, and returns whether it has. */
    public boolean stopIfOutdated() {
        newerSchemaGuard.setOutdated(
                databases.readOnlyControl(() -> session.doReturningWork(databaseProvisioner::isOfNewerVersion)));
        return newerSchemaGuard.isOutdated();
    }
}
