package com.jitrace.launcher.database;

import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.settings.LauncherSettings.Login;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** An external MySQL or MariaDB server. The launcher only checks both logins and creates the lobby. */
public final class ExternalDatabase implements RunningDatabase {
    private static final Duration UP_WITHIN = Duration.ofSeconds(60);
    private static final int USUAL_PORT = 3306;

    private final External choice;
    private final String options;

    /** @param tmp folder for files that the driver reads */
    ExternalDatabase(External choice, Path tmp) {
        this.choice = choice;
        this.options = DatabaseTlsOptions.options(choice, tmp);
    }

    /**
     * Returns when both logins work; otherwise throws with one line that names the cause and the setting. A server that is not up yet gets time:
     * after a power cut it starts at the same moment as JiTrace.
     */
    public static ExternalDatabase check(External choice, DataFolder folder, Consumer<String> say) {
        return check(choice, folder, UP_WITHIN, say);
    }

    static ExternalDatabase check(External choice, DataFolder folder, Duration upWithin, Consumer<String> say) {
        ExternalDatabase database = new ExternalDatabase(choice, folder.tmp());
        if (!database.listens()) {
            say.accept("the database at " + choice.url() + " does not answer yet; waiting up to " + upWithin.toSeconds()
                    + " s for it");
            DeadlinePoller.await(upWithin, database::listens);
        }
        database.prepare();
        return database;
    }

    /** Checks the server and lets the pool into the lobby. */
    void prepare() {
        List<String> faults = DatabaseServerCheck.lacks(choice);
        if (!faults.isEmpty()) {
            throw new StartFailedException(String.join(" ", faults));
        }
        asAdministrator("CREATE DATABASE IF NOT EXISTS " + LOBBY);
        if (poolLogin() instanceof DatabaseConnectionResult.NoRight) {
            letPoolIn();
        }
        DatabaseConnectionResult attempt = poolLogin();
        if (!(attempt instanceof DatabaseConnectionResult.Done)) {
            throw refused(attempt, "pool", choice.poolSettings(), choice.pool());
        }
    }

    private boolean listens() {
        URI server = URI.create(choice.url().substring("jdbc:".length()));
        try (Socket socket = new Socket()) {
            int port = server.getPort() < 0 ? USUAL_PORT : server.getPort();
            socket.connect(new InetSocketAddress(server.getHost(), port), DatabaseConnectionResult.CONNECT_MILLIS_MAX);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private DatabaseConnectionResult poolLogin() {
        return DatabaseConnectionResult.of(poolUrl(), choice.pool(), "SELECT 1");
    }

    private void letPoolIn() {
        String user = choice.pool().user().replace("'", "''");
        DatabaseConnectionResult.Done hosts =
                asAdministrator("SELECT host FROM mysql.user WHERE user = '" + user + "'");
        for (String host : hosts.answers()) {
            asAdministrator("GRANT SELECT ON " + LOBBY + ".* TO '" + user + "'@'" + host.replace("'", "''") + "'");
        }
    }

    DatabaseConnectionResult.Done asAdministrator(String sql) {
        DatabaseConnectionResult attempt =
                DatabaseConnectionResult.of(choice.url() + "?" + options, choice.administrator(), sql);
        if (attempt instanceof DatabaseConnectionResult.Done done) {
            return done;
        }
        throw refused(attempt, "administrator", choice.administratorSettings(), choice.administrator());
    }

    private StartFailedException refused(DatabaseConnectionResult attempt, String who, String settings, Login login) {
        if (attempt instanceof DatabaseConnectionResult.WrongPassword) {
            return new StartFailedException("The database at " + choice.url() + " refuses the " + who + " "
                    + login.user() + ": wrong user or password (" + settings + ")");
        }
        if (attempt instanceof DatabaseConnectionResult.Unreachable unreachable) {
            return new StartFailedException("The database at " + choice.url() + " cannot be used by the " + who + " "
                    + login.user() + ": " + unreachable.detail() + " (" + choice.setting("URL") + ")");
        }
        return new StartFailedException("The " + who + " " + login.user() + " may not use the database " + LOBBY
                + " at " + choice.url() + " (" + settings + ")");
    }

    @Override
    public String url() {
        return choice.url();
    }

    @Override
    public String options() {
        return options;
    }

    @Override
    public String poolUrl() {
        return PoolUrl.of(choice.url(), options);
    }

    @Override
    public Login administrator() {
        return choice.administrator();
    }

    @Override
    public Login pool() {
        return choice.pool();
    }

    @Override
    public void close() {
        // an external server is not stopped
    }
}
