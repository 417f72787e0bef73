package com.jitrace.launcher.placement;

import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.database.SqlDump;
import com.jitrace.launcher.placement.OrganisationPlacement.Stage;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Moves an organisation's database to another server while the web nodes run. Each stage is stored before its work begins, so {@link
 * DatabaseMoveRecovery} can end a move that stopped anywhere.
 */
final class OrganisationDatabaseMover {
    private final DatabaseServerList servers;
    private final Consumer<String> say;
    private final DatabaseMoveRecovery unfinished;

    OrganisationDatabaseMover(DatabaseServerList servers, Consumer<String> say) {
        this.servers = servers;
        this.say = say;
        this.unfinished = new DatabaseMoveRecovery(servers, say);
    }

    /** @param organisation its name or id */
    void move(String organisation, int target) throws SQLException {
        servers.locked(External.FIRST);
        OrganisationPlacement placement = unfinished.finish(find(organisation));
        if (placement.server() == target) {
            say.accept(placement.label() + " is on server " + target);
            return;
        }
        check(placement, target);
        try {
            unfinished.finish(transfer(placement, target));
        } catch (IOException | SQLException e) {
            say.accept("The move stopped: " + DatabaseServerList.reason(e));
            // a connection may be broken, and only the control database knows whether the last stage was stored
            servers.close();
            servers.locked(External.FIRST);
            if (unfinished.finish(find(placement.id())).server() != target) {
                throw new StartFailedException("The move was undone. Remove the cause and run it again", e);
            }
        }
    }

    private OrganisationPlacement find(String organisation) throws SQLException {
        List<OrganisationPlacement> all = new PlacementTable(servers).all();
        return all.stream()
                .filter(one -> one.id().equals(organisation))
                .findFirst()
                .or(() -> all.stream()
                        .filter(one -> one.label().equalsIgnoreCase(organisation))
                        .findFirst())
                .orElseThrow(() -> new StartFailedException(
                        "No organisation has the name or id \"" + organisation + "\": bin/jitrace servers lists them"));
    }

    private void check(OrganisationPlacement placement, int target) throws SQLException {
        servers.prepare(target);
        if (!new PlacementTable(servers).serversOfApplication().contains(target)) {
            throw new StartFailedException("JiTrace was started without database server " + target
                    + ": restart each web node with the new settings first");
        } else if (JdbcStatements.tables(servers.locked(placement.server()), placement.database())
                .isEmpty()) {
            throw DatabaseMoveRecovery.notOnItsServer(placement);
        }
        for (String database : List.of(placement.database(), placement.incoming(), placement.outgoing())) {
            if (!JdbcStatements.tables(servers.locked(target), database).isEmpty()) {
                throw new StartFailedException("Database server " + target + " has a database " + database
                        + " already: drop it there if it is an old copy");
            }
        }
    }

    /** Returns when the target's copy is the one that counts. */
    private OrganisationPlacement transfer(OrganisationPlacement placement, int targetNumber)
            throws IOException, SQLException {
        Connection source = servers.locked(placement.server());
        Connection target = servers.locked(targetNumber);
        PlacementTable placements = new PlacementTable(servers);
        // the application holds this lock while it migrates the database or empties its read model
        if (!DatabaseServerList.tryLock(source, placement.database())) {
            throw new StartFailedException(
                    "The tables of " + placement.label() + " are being changed: try again later");
        }
        placements.store(placement.next(placement.server(), Stage.COPYING, targetNumber));
        say.accept("Pausing " + placement.label() + " on server " + placement.server());
        AtomicTableRenamer.renameAll(source, placement.database(), placement.outgoing());
        JdbcStatements.execute(source, "DO RELEASE_LOCK('" + placement.database() + "')");

        JdbcStatements.execute(target, SqlDump.createDatabase(placement.incoming()));
        source.setCatalog(placement.outgoing());
        target.setCatalog(placement.incoming());
        List<String> tables = JdbcStatements.tables(source, placement.outgoing());
        DatabaseCopier copy = new DatabaseCopier(source, target, say);
        copy.copy(tables);
        copy.compare(tables);

        OrganisationPlacement copied = placement.next(targetNumber, Stage.COPIED, placement.server());
        placements.store(copied);
        say.accept("Switching to server " + targetNumber);
        return copied;
    }
}
