package com.jitrace.app.organisation.tenancy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Makes empty read models in databases of their own, which then replace those in use in one step. */
@ApplicationScoped
public class EmptyReadModelPool {
    /** Queries wait behind a renaming that waits for a transaction. This is the least that MySQL takes. */
    private static final int SWAP_WAIT_SECONDS_MAX = 1;

    private final Databases databases;
    private final DatabaseProvisioner databaseProvisioner;
    private final DatabasePlacements databasePlacements;

    @Inject
    EmptyReadModelPool(
            Databases databases, DatabaseProvisioner databaseProvisioner, DatabasePlacements databasePlacements) {
        this.databases = databases;
        this.databaseProvisioner = databaseProvisioner;
        this.databasePlacements = databasePlacements;
    }

    /** Gives the work a spare read model, and drops it afterwards. Meanwhile the organisation's database is neither moved nor migrated. */
    public void with(OrganisationId organisation, Consumer<Spare> work) {
        DatabasePlacement inUse = databasePlacements.read(organisation);
        DatabasePlacement beside = new DatabasePlacement(inUse.database() + "spare", inUse.server(), inUse.moves());
        try (Connection connection = databaseProvisioner.connect(inUse);
                Statement statement = connection.createStatement()) {
            DatabaseProvisioner.lockAgainstMoves(connection);
            // a crash may have left one
            databaseProvisioner.discard(beside);
            try {
                databaseProvisioner.createWithRole(beside);
                Spare spare = new Spare(organisation, beside, statement);
                spare.createTables();
                work.accept(spare);
            } finally {
                databaseProvisioner.discard(beside);
            }
        } catch (SQLException e) {
            throw new IllegalStateException("no spare read model could be made for " + inUse.tenant(), e);
        }
    }

    /** It has the tables of the read model and no others, all without rows. */
    public final class Spare {
        private final OrganisationId organisation;
        private final DatabasePlacement placement;
        private final Statement administrator;
        private final List<String> tables;

        private Spare(OrganisationId organisation, DatabasePlacement placement, Statement administrator)
                throws SQLException {
            this.organisation = organisation;
            this.placement = placement;
            this.administrator = administrator;
            tables = SchemaCloneScript.column(administrator.getConnection(), "SHOW TABLES LIKE 'rm\\_%'", 1).stream()
                    .filter(table -> !table.equals("rm_schema_history"))
                    .toList();
        }

        private void createTables() throws SQLException {
            for (String table : tables) {
                administrator.execute("CREATE TABLE %s.%s LIKE %2$s".formatted(placement.database(), table));
            }
            administrator.execute("SET SESSION lock_wait_timeout = " + SWAP_WAIT_SECONDS_MAX);
        }

        public void inTransaction(Runnable work) {
            databases.withoutLateCommit(() -> databases.unopened(organisation, placement, () -> {
                work.run();
                return true;
            }));
        }

        /** Exchanges it with the one in use; false if a long transaction uses that. */
        public boolean swap() {
            try {
                administrator.execute(tables.stream()
                        .map(table -> "%2$s TO %1$s.old_%2$s, %1$s.%2$s TO %2$s".formatted(placement.database(), table))
                        .collect(Collectors.joining(", ", "RENAME TABLE ", "")));
                return true;
            } catch (SQLException e) {
                if (TransactionConflict.isIn(e)) {
                    return false;
                }
                throw new IllegalStateException("the read model of " + organisation + " could not be replaced", e);
            }
        }
    }
}
