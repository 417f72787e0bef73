package com.jitrace.launcher.database;

import com.jitrace.launcher.process.ShellCommands;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a database server holds of an installation, read before the application starts.
 *
 * @param databases the control database and those of the organisations; empty on a new server
 * @param organisations that have accounts and keys
 * @param height the highest block that any of the databases has seen as certified
 * @param chain id of the chain that they belong to, if an application has stored it
 */
public record InstalledDatabaseState(List<String> databases, int organisations, long height, Optional<String> chain) {
    public static final InstalledDatabaseState NOTHING = new InstalledDatabaseState(List.of(), 0, 0, Optional.empty());

    public static final String CONTROL = "jitracecontrol";
    private static final String CURSOR = "projection_cursor";
    private static final Pattern NAME = Pattern.compile(CONTROL + "|jt[0-9a-f]{24}");

    public static InstalledDatabaseState at(RunningDatabase database) {
        try (Connection connection = DatabaseAdminAccess.to(database).connect()) {
            return read(connection);
        } catch (SQLException e) {
            throw new StartFailedException(
                    "The databases of JiTrace at " + database.url() + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** The names of the databases of JiTrace on this server. */
    public static List<String> databasesOn(Connection connection) throws SQLException {
        return JdbcStatements.texts(connection, "SHOW DATABASES").stream()
                .filter(NAME.asMatchPredicate())
                .sorted()
                .toList();
    }

    /** The highest block that one database has seen as certified; 0 if it has no cursor yet. */
    public static long heightOf(Connection connection, String database) throws SQLException {
        String query = "SELECT height FROM `" + database + "`." + (database.equals(CONTROL) ? CURSOR : "rm_cursor");
        return JdbcStatements.listIfExists(connection, query, row -> row.getLong(1)).stream()
                .reduce(0L, Math::max);
    }

    private static InstalledDatabaseState read(Connection connection) throws SQLException {
        List<String> databases = databasesOn(connection);
        if (!JdbcStatements.tables(connection, CONTROL).contains(CURSOR)) {
            return new InstalledDatabaseState(databases, 0, 0, Optional.empty());
        }
        long height = 0;
        for (String database : databases) {
            height = Math.max(height, heightOf(connection, database));
        }
        boolean named = !JdbcStatements.texts(
                        connection,
                        "SELECT column_name FROM information_schema.columns WHERE table_schema = '" + CONTROL
                                + "' AND table_name = '" + CURSOR + "' AND column_name = 'chain_id'")
                .isEmpty();
        Optional<String> chain = named
                ? JdbcStatements.texts(connection, "SELECT COALESCE(chain_id, '') FROM " + CONTROL + "." + CURSOR)
                        .stream()
                        .filter(id -> !id.isEmpty())
                        .findFirst()
                : Optional.empty();
        int organisations = JdbcStatements.list(
                        connection, "SELECT COUNT(*) FROM " + CONTROL + ".organisation", row -> row.getInt(1))
                .get(0);
        return new InstalledDatabaseState(databases, organisations, height, chain);
    }

    /** Throws if the data folder has no chain, or another one than these databases: two chains would both claim the organisations' records. */
    public void refuseOtherChain(String url, Path home, Path chainJar) {
        Optional<String> here = chainIn(home);
        if (here.isEmpty() && (organisations > 0 || chain.isPresent())) {
            throw new StartFailedException("The database at " + url + " has organisations already (" + organisations
                    + "), and the data folder " + home
                    + " has no chain. After a loss, restore a backup into an empty folder and an empty database."
                    + " For a second web node, let the folder join first: " + ShellCommands.jar(chainJar, "join", home)
                    + " <home of the first node>");
        }
        if (here.isPresent() && chain.isPresent() && !here.equals(chain)) {
            throw new StartFailedException(
                    "The database at " + url + " belongs to the chain " + chain.get() + ", and the data folder "
                            + home + " holds the chain " + here.get()
                            + ". Choose the data folder or the database that belongs to the other (JITRACE_HOME, JITRACE_DB_URL)");
        }
    }

    /** The chain's id: SHA-256 over the tag of a genesis and its bytes (docs/spec/formats.md). */
    public static Optional<String> chainIn(Path home) {
        Path genesis = home.resolve("chain/genesis.json");
        try {
            if (Files.notExists(genesis)) {
                return Optional.empty();
            }
            MessageDigest hash = MessageDigest.getInstance("SHA-256");
            hash.update("jitrace/v1/genesis\n".getBytes(StandardCharsets.US_ASCII));
            return Optional.of(HexFormat.of().formatHex(hash.digest(Files.readAllBytes(genesis))));
        } catch (IOException e) {
            throw new StartFailedException(
                    "The chain's first document cannot be read: " + genesis + ": " + e.getMessage(), e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
