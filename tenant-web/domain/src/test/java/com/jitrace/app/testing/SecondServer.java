package com.jitrace.app.testing;

import com.jitrace.launcher.database.AdditionalDatabaseServer;
import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.database.EmbeddedDatabase;
import com.jitrace.launcher.database.RunningDatabase;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.placement.DatabaseServerList;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A further database server for the application in this process: an embedded one, or the one that JITRACE_TEST_DB_2_URL and its companions name. */
public final class SecondServer implements AutoCloseable {
    private static final int NUMBER = 2;

    private final TestDatabase application;
    private final DataFolder folder;
    private RunningDatabase server;

    SecondServer(TestDatabase application) throws IOException {
        this.application = application;
        folder = DataFolder.open(Files.createTempDirectory("second"), line -> {});
        server = start();
        join();
    }

    private RunningDatabase start() {
        List<AdditionalDatabaseServer> named = AdditionalDatabaseServer.all(TestDatabase.settings(), folder.tmp());
        if (!named.isEmpty()) {
            return named.getFirst().database();
        }
        RunningDatabase embedded = EmbeddedDatabase.start(folder);
        try {
            TestDatabase.spareTheDisk(embedded);
        } catch (SQLException e) {
            embedded.close();
            throw new IllegalStateException("the second database for tests", e);
        }
        return embedded;
    }

    /** Puts the server into the application's settings. */
    public void join() {
        servers().prepare(NUMBER);
        application.add(NUMBER, server);
    }

    /** Takes it out of them. */
    public void leave() {
        application.remove(NUMBER);
    }

    /** A test cannot stop any other server, nor see the pool's statements on it. */
    public boolean isEmbedded() {
        return server instanceof EmbeddedDatabase;
    }

    /** Stops an embedded server. The application gets a new pool, because the product's pool drops dead connections and this one does not. */
    public void stop() {
        server.close();
        application.add(NUMBER, server);
    }

    public void startAgain() {
        server.close();
        server = start();
        join();
    }

    /** Both servers, as the settings of a command name them. */
    public LauncherSettings settings() {
        Map<String, String> both = new HashMap<>(application.first().environment(External.FIRST));
        both.putAll(server.environment(NUMBER));
        return LauncherSettings.from(name -> both.getOrDefault(name, ""));
    }

    public DatabaseServerList servers() {
        return new DatabaseServerList(
                DatabaseAdminAccess.to(application.first()), AdditionalDatabaseServer.all(settings(), folder.tmp()));
    }

    @Override
    public void close() throws IOException {
        leave();
        server.close();
        folder.close();
        DataFolder.delete(folder.root());
    }
}
