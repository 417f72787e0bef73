package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.InstalledDatabaseState;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.home.SecretFiles;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A small file beside the scheduled backups that says who may sign in now. A restore cannot suspend administrators, so only this keeps out one who
 * was disabled after the backup, or a password that was changed.
 */
public record CurrentSignInRightsFile(Path file) {
    private static final String FORMAT = "jitrace-access 1 ";

    /** Each line has a part's name and the values of a row of its query, which are the parameters of its change. */
    private enum Part {
        ACCOUNT(
                "SELECT password_hash, roles, administrator, IF(disabled_at = suspended_at, 0, disabled_at), id FROM account",
                "UPDATE account SET password_hash = ?, roles = ?, administrator = ?, disabled_at = GREATEST(disabled_at, CAST(? AS SIGNED)) WHERE id = ?"),
        GENERATION("SELECT generation, id FROM account", "UPDATE account SET generation = ? WHERE id = ?"),
        KEY(
                "SELECT revoked_at, expires_at, hash FROM api_key WHERE revoked_at > 0 OR replaced_at > 0",
                "UPDATE api_key SET revoked_at = ?, expires_at = ? WHERE hash = ?"),
        FACTORS(
                "SELECT a.id, COALESCE(GROUP_CONCAT(f.id), '') FROM account a LEFT JOIN factor f ON f.account_id = a.id GROUP BY a.id",
                "DELETE FROM factor WHERE account_id = ? AND FIND_IN_SET(id, ?) = 0"),
        MAILBOX("SELECT address, account_id FROM mailbox", "UPDATE mailbox SET address = ? WHERE account_id = ?");

        private final String query;
        private final String change;

        Part(String query, String change) {
            this.query = query;
            this.change = change;
        }
    }

    /** It is named after the first organisation, so that a new installation with the same settings does not overwrite it. */
    public static CurrentSignInRightsFile in(Path folder, Connection control) throws SQLException {
        List<String> first = JdbcStatements.texts(
                control,
                "SELECT LEFT(id, 8) FROM " + InstalledDatabaseState.CONTROL
                        + ".organisation ORDER BY created_at, id LIMIT 1");
        return new CurrentSignInRightsFile(folder.resolve("jitrace-access-" + String.join("", first) + ".txt"));
    }

    public void write(Connection control, Instant now) throws IOException, SQLException {
        control.setCatalog(InstalledDatabaseState.CONTROL);
        // MySQL cuts a list off after 1,024 bytes, which are 15 factors
        JdbcStatements.execute(control, "SET SESSION group_concat_max_len = 65535");
        List<String> lines = new ArrayList<>(List.of(FORMAT + now));
        for (Part part : Part.values()) {
            lines.addAll(JdbcStatements.list(control, part.query, row -> line(part, row)));
        }
        SecretFiles.replacePrivate(file, String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
    }

    private static String line(Part part, ResultSet row) throws SQLException {
        StringBuilder line = new StringBuilder(part.name());
        for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
            line.append(' ').append(URLEncoder.encode(row.getString(column), StandardCharsets.UTF_8));
        }
        return line.toString();
    }

    /** Brings the restored accounts and keys up to the file's moment and returns it; empty without a file that is newer than the backup. */
    public Optional<Instant> apply(Connection control, Instant backup, Consumer<String> say)
            throws IOException, SQLException {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        List<String> lines = Files.readAllLines(file);
        try {
            Instant moment = Instant.parse(lines.getFirst().replace(FORMAT, ""));
            // a backup's moment is rounded down to the second
            if (moment.isBefore(backup.plusSeconds(1))) {
                return Optional.empty();
            }
            change(control, lines.subList(1, lines.size()), say);
            return Optional.of(moment);
        } catch (DateTimeParseException | IllegalArgumentException | NoSuchElementException e) {
            throw new StartFailedException(
                    file + " is damaged or from a newer version: move it away and restore again", e);
        }
    }

    private static void change(Connection control, List<String> lines, Consumer<String> say) throws SQLException {
        control.setCatalog(InstalledDatabaseState.CONTROL);
        // the backup may be of an earlier version
        Set<Part> parts = EnumSet.of(Part.ACCOUNT, Part.KEY);
        if (JdbcStatements.tables(control, InstalledDatabaseState.CONTROL).contains("factor")) {
            parts.addAll(List.of(Part.FACTORS, Part.MAILBOX));
        }
        if (JdbcStatements.texts(control, "SHOW COLUMNS FROM account").contains("generation")) {
            parts.add(Part.GENERATION);
        }
        BackupAdministratorFinder before = BackupAdministratorFinder.read(control);
        JdbcStatements.execute(control, "START TRANSACTION");
        for (String line : lines) {
            String[] words = line.split(" ", -1);
            Part part = Part.valueOf(words[0]);
            if (parts.contains(part)) {
                try (PreparedStatement change = control.prepareStatement(part.change)) {
                    for (int i = 1; i < words.length; i++) {
                        change.setString(i, URLDecoder.decode(words[i], StandardCharsets.UTF_8));
                    }
                    change.executeUpdate();
                }
            }
        }
        before.keepWhereNoneIsLeft(control, say);
        JdbcStatements.execute(control, "COMMIT");
    }
}
