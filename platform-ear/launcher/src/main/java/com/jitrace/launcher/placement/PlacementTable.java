package com.jitrace.launcher.placement;

import com.jitrace.launcher.database.InstalledDatabaseState;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.placement.OrganisationPlacement.Stage;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

/** The placements in the control database. A database of an earlier version has none, and all its organisations are on the first server. */
public final class PlacementTable {
    private static final String TABLE = InstalledDatabaseState.CONTROL + ".placement";
    private static final String ORGANISATIONS = InstalledDatabaseState.CONTROL + ".organisation";
    private static final String RECORDED =
            "SELECT p.organisation_id, COALESCE(o.name, ''), p.server, p.stage, p.other_server FROM " + TABLE
                    + " p LEFT JOIN " + ORGANISATIONS + " o ON o.id = p.organisation_id";

    private final Connection control;

    public PlacementTable(DatabaseServerList servers) {
        this.control = servers.connection(External.FIRST);
    }

    /** Sorted by name. */
    public List<OrganisationPlacement> all() throws SQLException {
        return read(RECORDED + " UNION ALL SELECT id, name, 1, 'SETTLED', 0 FROM " + ORGANISATIONS
                + " WHERE id NOT IN (SELECT organisation_id FROM " + TABLE + ") ORDER BY 2, 1");
    }

    List<OrganisationPlacement> unsettled() throws SQLException {
        return read(RECORDED + " WHERE p.stage <> 'SETTLED'");
    }

    private List<OrganisationPlacement> read(String query) throws SQLException {
        return JdbcStatements.listIfExists(
                control,
                query,
                row -> new OrganisationPlacement(
                        row.getString(1),
                        row.getString(2),
                        row.getInt(3),
                        Stage.valueOf(row.getString(4)),
                        row.getInt(5)));
    }

    /** The servers with which the application was last started. */
    List<Integer> serversOfApplication() throws SQLException {
        return JdbcStatements.listIfExists(
                control,
                "SELECT number FROM " + InstalledDatabaseState.CONTROL + ".database_server",
                row -> row.getInt(1));
    }

    void store(OrganisationPlacement placement) throws SQLException {
        try (PreparedStatement statement = control.prepareStatement("INSERT INTO " + TABLE
                + " (organisation_id, server, stage, other_server, moves) VALUES (?, ?, ?, ?, ?)"
                + " ON DUPLICATE KEY UPDATE server = VALUES(server), stage = VALUES(stage),"
                + " other_server = VALUES(other_server), moves = moves + VALUES(moves)")) {
            statement.setString(1, placement.id());
            statement.setInt(2, placement.server());
            statement.setString(3, placement.stage().name());
            statement.setInt(4, placement.otherServer());
            statement.setInt(5, placement.stage() == Stage.COPYING ? 1 : 0);
            statement.executeUpdate();
        }
    }

    /** After a restore onto these servers: the organisations of any other one are on the first, and no move has left a copy. */
    public void restoredOnto(List<Integer> servers) throws SQLException {
        for (OrganisationPlacement old : all()) {
            OrganisationPlacement restored =
                    old.next(servers.contains(old.server()) ? old.server() : External.FIRST, Stage.SETTLED, 0);
            if (!restored.equals(old)) {
                store(restored);
            }
        }
    }
}
