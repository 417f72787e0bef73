package com.jitrace.launcher.database;

import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.nio.file.Path;
import java.util.List;

/** A database server that has organisations and no control database. */
public final class AdditionalDatabaseServer {
    /** Each transaction that changes this server shares the lock of this table's only row, so that a backup can hold back the commits. */
    public static final String COMMIT_GATE = RunningDatabase.LOBBY + ".commit_gate";

    private final DatabaseChoice first;
    private final Path tmp;
    private final External choice;
    private final ExternalDatabase database;

    public AdditionalDatabaseServer(DatabaseChoice first, External choice, Path tmp) {
        this.first = first;
        this.tmp = tmp;
        this.choice = choice;
        this.database = new ExternalDatabase(choice, tmp);
    }

    /**
     * Those of the settings; none is contacted.
     *
     * @param tmp folder for files that the driver reads
     */
    public static List<AdditionalDatabaseServer> all(LauncherSettings settings, Path tmp) {
        return settings.furtherServers().stream()
                .map(choice -> new AdditionalDatabaseServer(settings.database(), choice, tmp))
                .toList();
    }

    public int number() {
        return choice.number();
    }

    public RunningDatabase database() {
        return database;
    }

    /** Checks the server and creates its lobby with the commit gate. Throws with one line that names the cause and the setting. */
    public void prepare() {
        // Hibernate writes one dialect for all organisations
        boolean mariaDb = !(first instanceof External external) || isMariaDb(new ExternalDatabase(external, tmp));
        if (isMariaDb(database) != mariaDb) {
            throw new StartFailedException("The database at " + choice.url() + " must be a "
                    + (mariaDb ? "MariaDB" : "MySQL") + " server like the first one (" + choice.setting("URL") + ")");
        }
        database.prepare();
        database.asAdministrator("CREATE TABLE IF NOT EXISTS " + COMMIT_GATE + " (id INT NOT NULL PRIMARY KEY)");
        database.asAdministrator("INSERT IGNORE INTO " + COMMIT_GATE + " (id) VALUES (1)");
    }

    private static boolean isMariaDb(ExternalDatabase server) {
        return DatabaseServerVersion.of(
                        server.asAdministrator("SELECT VERSION()").answers().get(0))
                .mariaDb();
    }
}
