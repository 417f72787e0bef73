package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.database.SqlDump;
import com.jitrace.launcher.placement.CrossServerDatabaseSnapshot;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the databases of one server as SQL, one statement a line, in files {@code database/000001.sql} … or {@code database/server-2/000001.sql} ….
 * Roles and users are not in it: the application makes them.
 */
final class DatabaseDump {
    static final String FOLDER = "database/";

    /** A file ends with the statement that passes this length. */
    private static final int FILE_CHARACTERS = 4_000_000;

    private static final Pattern OF_FURTHER_SERVER = Pattern.compile(FOLDER + "server-([0-9]{1,2})/.*");

    private final CrossServerDatabaseSnapshot.Part part;
    private final BackupFile backup;
    private final StringBuilder text = new StringBuilder();
    private int files;

    DatabaseDump(CrossServerDatabaseSnapshot.Part part, BackupFile backup) {
        this.part = part;
        this.backup = backup;
    }

    /** The server from which a file of the dump came. */
    static int serverOf(String file) {
        Matcher further = OF_FURTHER_SERVER.matcher(file);
        return further.matches() ? Integer.parseInt(further.group(1)) : External.FIRST;
    }

    void write() throws IOException, SQLException {
        Connection connection = part.connection();
        for (String database : part.databases()) {
            connection.setCatalog(database);
            beginFile(database);
            for (String table : JdbcStatements.tables(connection, database)) {
                SqlDump.write(connection, table, statement -> add(database, statement));
            }
            endFile();
            part.releaseTables();
        }
    }

    private void add(String database, String statement) throws IOException {
        if (text.length() > FILE_CHARACTERS) {
            endFile();
            beginFile(database);
        }
        text.append(statement).append(";\n");
    }

    private void beginFile(String database) {
        for (String statement : List.of(SqlDump.SESSION, SqlDump.createDatabase(database), "USE `" + database + "`")) {
            text.append(statement).append(";\n");
        }
    }

    private void endFile() throws IOException {
        files++;
        String folder = part.server() == External.FIRST ? FOLDER : FOLDER + "server-" + part.server() + "/";
        backup.put(folder + "%06d.sql".formatted(files), text.toString().getBytes(StandardCharsets.UTF_8));
        text.setLength(0);
    }
}
