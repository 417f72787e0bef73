package com.jitrace.app.sync.projection;

import com.jitrace.app.sync.readmodel.RunRepository;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import org.hibernate.Session;
import org.jspecify.annotations.Nullable;

/**
 * SHA-256 over every row of a read model, without the sums and the cursor, in the order of the keys: the same chain gives the same digest. Runs
 * count as such, however they share rows.
 */
public final class ReadModelDigest {
    private static final List<String> TABLES = List.of(
            "rm_party",
            "rm_licence",
            "rm_product",
            "rm_authorisation",
            "rm_batch",
            "rm_run",
            "rm_event",
            "rm_recall",
            "rm_unit",
            "rm_unit_event",
            "rm_lot",
            "rm_part",
            "rm_stock",
            "rm_stock_event");

    private ReadModelDigest() {}

    /** The digest of the read model in this session's database, 64 hex digits. */
    public static String of(Session session) {
        return session.doReturningWork(connection -> digest(connection, new RunRepository(session)));
    }

    private static String digest(Connection connection, RunRepository runs) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (String table : TABLES) {
                digest.update((table + "\n").getBytes(StandardCharsets.US_ASCII));
                if (table.equals("rm_run")) {
                    runs.forEach(run -> run.columns().values().forEach(value -> update(digest, value)));
                    continue;
                }
                try (ResultSet rows = statement.executeQuery("SELECT * FROM " + table + " ORDER BY 1, 2, 3")) {
                    int columns = rows.getMetaData().getColumnCount();
                    while (rows.next()) {
                        for (int i = 1; i <= columns; i++) {
                            // rows that were projected before this column existed lack its value
                            if (!table.equals("rm_event")
                                    || !rows.getMetaData().getColumnLabel(i).equals("doc")) {
                                update(digest, rows.getString(i));
                            }
                        }
                    }
                }
            }
            // without the table's name, so that a brand without an own key keeps its digest
            try (ResultSet rows = statement.executeQuery("SELECT state FROM rm_own_key")) {
                while (rows.next()) {
                    digest.update(rows.getString(1).getBytes(StandardCharsets.UTF_8));
                }
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void update(MessageDigest digest, @Nullable Object value) {
        digest.update((value + "\u0000").getBytes(StandardCharsets.UTF_8));
    }
}
