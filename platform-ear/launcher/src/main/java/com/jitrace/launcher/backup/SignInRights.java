package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.InstalledDatabaseState;
import com.jitrace.launcher.database.JdbcStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The lines of the {@link AccessFile} that say who may sign in. A restore cannot suspend all administrators, so only these keep out one who was
 * disabled after the backup, or a password that was changed.
 */
final class SignInRights {
    private SignInRights() {}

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
        MAILBOX("SELECT address, account_id FROM mailbox", "UPDATE mailbox SET address = ? WHERE account_id = ?"),
        PARTNERSHIP(
                "SELECT party_id FROM partnership WHERE state = 'ENDED'",
                "UPDATE partnership SET state = 'ENDED' WHERE party_id = ?");

        private final String query;
        private final String change;

        Part(String query, String change) {
            this.query = query;
            this.change = change;
        }
    }

    static List<AccessFileLine> read(Connection control) throws SQLException {
        control.setCatalog(InstalledDatabaseState.CONTROL);
        // MySQL cuts a list off after 1,024 bytes, which are 15 factors
        JdbcStatements.execute(control, "SET SESSION group_concat_max_len = 65535");
        List<AccessFileLine> lines = new ArrayList<>();
        for (Part part : Part.values()) {
            lines.addAll(AccessFileLine.query(control, part.name(), part.query));
        }
        return lines;
    }

    /** Brings the restored accounts, keys and partnerships up to the lines. */
    static void apply(Connection control, List<AccessFileLine> lines, Consumer<String> say) throws SQLException {
        control.setCatalog(InstalledDatabaseState.CONTROL);
        // the backup may be of an earlier version
        Set<Part> parts = EnumSet.of(Part.ACCOUNT, Part.KEY);
        List<String> tables = JdbcStatements.tables(control, InstalledDatabaseState.CONTROL);
        if (tables.contains("factor")) {
            parts.addAll(List.of(Part.FACTORS, Part.MAILBOX));
        }
        if (tables.contains("partnership")) {
            parts.add(Part.PARTNERSHIP);
        }
        if (JdbcStatements.texts(control, "SHOW COLUMNS FROM account").contains("generation")) {
            parts.add(Part.GENERATION);
        }
        BackupAdministratorFinder before = BackupAdministratorFinder.read(control);
        JdbcStatements.execute(control, "START TRANSACTION");
        for (Part part : parts) {
            for (AccessFileLine line : AccessFileLine.ofKind(part.name(), lines)) {
                JdbcStatements.update(control, part.change, line.values());
            }
        }
        before.keepWhereNoneIsLeft(control, say);
        JdbcStatements.execute(control, "COMMIT");
    }
}
