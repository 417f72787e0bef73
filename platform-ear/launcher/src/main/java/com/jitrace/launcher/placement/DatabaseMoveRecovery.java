package com.jitrace.launcher.placement;

import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.placement.OrganisationPlacement.Stage;
import com.jitrace.launcher.settings.DatabaseSettings;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Consumer;

/** Brings moves to an end: forward if the copy was found equal, else back. Each step can be repeated. */
public final class DatabaseMoveRecovery {
    private final DatabaseServerList servers;
    private final Consumer<String> say;

    DatabaseMoveRecovery(DatabaseServerList servers, Consumer<String> say) {
        this.servers = servers;
        this.say = say;
    }

    /** Ends the moves whose command has died, says what fails, and closes the connections. */
    public static void finishAbandoned(DatabaseServerList servers, Consumer<String> say) {
        try (servers) {
            if (!new PlacementTable(servers).unsettled().isEmpty() && servers.tryLockFirst()) {
                new DatabaseMoveRecovery(servers, say).finishAll();
            }
        } catch (SQLException | StartFailedException e) {
            say.accept("WARNING: unfinished moves could not be looked for: " + DatabaseServerList.reason(e));
        }
    }

    /** A move whose server is down does not hold up the others. */
    void finishAll() throws SQLException {
        servers.locked(External.FIRST);
        for (OrganisationPlacement placement : new PlacementTable(servers).unsettled()) {
            try {
                finish(placement);
            } catch (SQLException | StartFailedException e) {
                say.accept("WARNING: the move of " + placement.label() + " is not finished yet: "
                        + DatabaseServerList.reason(e));
            }
        }
    }

    /** The caller has held the first server's lock since it read the placement. */
    OrganisationPlacement finish(OrganisationPlacement placement) throws SQLException {
        return switch (placement.stage()) {
            case COPYING -> dropCopies(resume(placement, placement.outgoing()));
            case COPIED -> dropCopies(resume(placement, placement.incoming()));
            case CLEANING -> dropCopies(placement);
            case SETTLED -> placement;
        };
    }

    private OrganisationPlacement resume(OrganisationPlacement placement, String from) throws SQLException {
        AtomicTableRenamer.renameAll(servers.locked(placement.server()), from, placement.database());
        requireTables(placement);
        OrganisationPlacement resumed = placement.next(placement.server(), Stage.CLEANING, placement.otherServer());
        new PlacementTable(servers).store(resumed);
        say.accept(placement.label() + " works on server " + placement.server());
        return resumed;
    }

    private OrganisationPlacement dropCopies(OrganisationPlacement placement) throws SQLException {
        requireTables(placement);
        dropWorkDatabases(servers.locked(placement.server()), placement);
        if (servers.numbers().contains(placement.otherServer())) {
            Connection other = servers.locked(placement.otherServer());
            dropWorkDatabases(other, placement);
            if (JdbcStatements.tables(other, placement.database()).isEmpty()) {
                drop(other, placement.database());
            }
            say.accept("Dropped the copy on server " + placement.otherServer());
        } else {
            say.accept("Server " + placement.otherServer() + " is not in the settings: drop the databases "
                    + placement.database() + "* there yourself");
        }
        OrganisationPlacement settled = placement.next(placement.server(), Stage.SETTLED, 0);
        new PlacementTable(servers).store(settled);
        return settled;
    }

    private static void dropWorkDatabases(Connection connection, OrganisationPlacement placement) throws SQLException {
        drop(connection, placement.incoming());
        drop(connection, placement.outgoing());
    }

    private static void drop(Connection connection, String database) throws SQLException {
        JdbcStatements.execute(connection, "DROP DATABASE IF EXISTS `" + database + "`");
    }

    /** If the settings give a number to the wrong server, the only copy must not be dropped. */
    private void requireTables(OrganisationPlacement placement) throws SQLException {
        if (JdbcStatements.tables(servers.locked(placement.server()), placement.database())
                .isEmpty()) {
            throw notOnItsServer(placement);
        }
    }

    static StartFailedException notOnItsServer(OrganisationPlacement placement) {
        return new StartFailedException("Database server " + placement.server() + " does not have the tables of "
                + placement.label() + ": check " + DatabaseSettings.name(placement.server(), "URL"));
    }
}
