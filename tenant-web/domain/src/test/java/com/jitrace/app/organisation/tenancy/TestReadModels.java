package com.jitrace.app.organisation.tenancy;

import com.jitrace.app.testing.TestApplication;
import java.sql.Connection;
import java.sql.SQLException;

public final class TestReadModels {
    private TestReadModels() {}

    /** Drops the read model's tables, and lets its migrations create them again. */
    public static void empty(OrganisationId organisation) {
        DatabaseProvisioner databaseProvisioner = TestApplication.running().the(DatabaseProvisioner.class);
        DatabasePlacement placement =
                TestApplication.running().the(DatabasePlacements.class).read(organisation);
        try (Connection connection = databaseProvisioner.connect(placement)) {
            SchemaCloneScript.run(
                    connection,
                    "DROP TABLE "
                            + String.join(", ", SchemaCloneScript.column(connection, "SHOW TABLES LIKE 'rm\\_%'", 1)));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        databaseProvisioner.migrate(placement, "readmodel", "rm_schema_history");
    }
}
