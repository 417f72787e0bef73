package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.InstalledDatabaseState;
import com.jitrace.launcher.database.JdbcStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Takes every way to sign in from administrators and operators, for a restore that cannot know which of them were dismissed. An operator's password
 * link reaches only an organisation's sole administrator, so the further ones are suspended until that one confirms them.
 */
public final class AdministratorPasswordReset {
    private static final String LEADS =
            "disabled_at = 0 AND password_hash <> '' AND (administrator = 1 OR roles LIKE '%BRAND_ADMIN%' OR roles LIKE '%OPERATOR%')";

    private record Leader(String id, String organisation, String login, boolean operator) {}

    private AdministratorPasswordReset() {}

    public static void run(Connection control, Instant now, Consumer<String> say) throws SQLException {
        control.setCatalog(InstalledDatabaseState.CONTROL);
        // the backup may be of an earlier version
        List<String> tables = JdbcStatements.tables(control, InstalledDatabaseState.CONTROL).stream()
                .filter(Set.of("factor", "mailbox")::contains)
                .toList();
        boolean suspends =
                JdbcStatements.texts(control, "SHOW COLUMNS FROM account").contains("suspended_at");
        List<Leader> leaders = JdbcStatements.list(
                control,
                "SELECT id, organisation_id, login, roles LIKE '%OPERATOR%' FROM account WHERE " + LEADS
                        + " ORDER BY created_at, id",
                row -> new Leader(row.getString(1), row.getString(2), row.getString(3), row.getBoolean(4)));
        Set<String> led = new HashSet<>();
        String time = Long.toString(now.toEpochMilli());
        JdbcStatements.execute(control, "START TRANSACTION");
        for (Leader leader : leaders) {
            String change = leader.operator() || led.add(leader.organisation())
                    ? ""
                    : ", disabled_at = " + time + (suspends ? ", suspended_at = " + time : "");
            JdbcStatements.update(
                    control, "UPDATE account SET password_hash = ''" + change + " WHERE id = ?", List.of(leader.id()));
            for (String table : tables) {
                JdbcStatements.update(control, "DELETE FROM " + table + " WHERE account_id = ?", List.of(leader.id()));
            }
        }
        JdbcStatements.execute(control, "COMMIT");
        say.accept(
                "So no operator or administrator has a password now. Before the start, write each operator who is still in office on a line of"
                        + " operators/invitations.txt; the start adds their links. Operators then make a password link for each organisation. The backup's operators are: "
                        + leaders.stream()
                                .filter(Leader::operator)
                                .map(Leader::login)
                                .collect(Collectors.joining(", ")));
    }
}
