package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.merkle.Hash;
import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.database.EmbeddedDatabase;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.database.RunningDatabase;
import com.jitrace.launcher.home.DataFolder;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The files in a release's own tables, read before the upgrade.
 *
 * @param stored database, kind, owner and SHA-256 of each file, except those of routes, which the upgraded server delivers and deletes
 * @param served the SHA-256 of each file that has a public address, by that address
 */
record ReleasedFiles(List<String> stored, Map<String, String> served) {
    private static final String STORED =
            "SELECT DATABASE() AS tenant, %s AS kind, %s AS owner_id, SHA2(%s, 256) AS sha256 FROM %s";
    private static final String WHOLE = "GROUP_CONCAT(content ORDER BY part SEPARATOR '')";
    private static final List<String> BEFORE = List.of(
            STORED.formatted("'MEDIA_FILE'", "hash", WHOLE, "media_part GROUP BY hash"),
            STORED.formatted("'PICTURE'", "hash", "content", "picture"),
            STORED.formatted("'THUMBNAIL'", "hash", "content", "picture_small"),
            STORED.formatted("'CASE_PHOTO'", "alert_id", "content", "case_photo"),
            STORED.formatted("'REPORT_PHOTO'", "report_id", "content", "report_photo"),
            STORED.formatted("'REPORT_VERDICT'", "report_id", "bundle", "report_answer WHERE LENGTH(bundle) > 0"));
    private static final String AFTER = STORED.formatted(
            "kind",
            "owner_id",
            WHOLE,
            "stored_file_owner JOIN stored_file_part USING (hash) GROUP BY kind, owner_id, hash");

    /** Any batch of a brand leads to its public files. */
    private static final String SERVED =
            "SELECT CONCAT('/media/', ref, '/', hash, %s) AS address, %s AS sha256 FROM (SELECT ref FROM code_batch ORDER BY ref LIMIT 1) b, %s";

    private static final List<String> ADDRESSES = List.of(
            SERVED.formatted("'.jpg'", "SHA2(content, 256)", "picture"),
            SERVED.formatted("'-640.jpg'", "SHA2(content, 256)", "picture_small"),
            SERVED.formatted("'.', SUBSTRING_INDEX(media_type, '/', -1)", "hash", "media_file WHERE named_at > 0"));

    private interface DatabaseReader {
        void read(Connection connection) throws SQLException;
    }

    static ReleasedFiles readFrom(Path home) throws IOException, SQLException {
        ReleasedFiles files = new ReleasedFiles(new ArrayList<>(), new HashMap<>());
        inEachDatabase(home, connection -> {
            for (String query : BEFORE) {
                files.stored.addAll(JdbcStatements.listIfExists(connection, query, ReleasedFiles::describe));
            }
            for (String query : ADDRESSES) {
                JdbcStatements.listIfExists(
                                connection, query, row -> Map.entry(row.getString("address"), row.getString("sha256")))
                        .forEach(file -> files.served.put(file.getKey(), file.getValue()));
            }
        });
        return files;
    }

    void areServedUnchanged(Caller anybody) {
        assertThat(served).isNotEmpty().allSatisfy((address, sha256) -> {
            HttpResponse<byte[]> answer = anybody.download(address);
            assertThat(answer.statusCode()).as(address).isEqualTo(200);
            assertThat(Hash.over(answer.body()).hex()).as(address).isEqualTo(sha256);
        });
    }

    /** Reads the stopped data, because private files have no address that every release shares. */
    void keepTheirBytesAndOwners(Path home) throws IOException, SQLException {
        List<String> now = new ArrayList<>();
        inEachDatabase(
                home,
                connection -> now.addAll(JdbcStatements.listIfExists(connection, AFTER, ReleasedFiles::describe)));
        assertThat(now).isNotEmpty().containsAll(stored);
    }

    private static String describe(ResultSet row) throws SQLException {
        return String.join(
                " ",
                row.getString("tenant"),
                row.getString("kind"),
                row.getString("owner_id"),
                row.getString("sha256"));
    }

    private static void inEachDatabase(Path home, DatabaseReader reader) throws IOException, SQLException {
        Consumer<String> log = System.out::println;
        try (DataFolder folder = DataFolder.open(home, log);
                RunningDatabase database = EmbeddedDatabase.start(folder);
                Connection connection = DatabaseAdminAccess.to(database).connect()) {
            JdbcStatements.execute(connection, "SET SESSION group_concat_max_len = " + Integer.MAX_VALUE);
            for (String schema : JdbcStatements.texts(
                    connection, "SELECT table_schema FROM information_schema.tables WHERE table_name = 'picture'")) {
                connection.setCatalog(schema);
                reader.read(connection);
            }
        }
    }
}
