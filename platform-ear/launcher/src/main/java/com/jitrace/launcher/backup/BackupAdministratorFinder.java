package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.InstalledDatabaseState;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.database.SqlDump;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * One administrator of each organisation in a backup. If all of them have gone since, and their successors are younger than the backup, this account
 * stays without any way to sign in, so that an operator's password link can hand it to the right person.
 */
record BackupAdministratorFinder(Map<String, Administrator> byOrganisation) {
    record Administrator(String organisation, String id, String login, String roles) {}

    /** @param control in the control database */
    static BackupAdministratorFinder read(Connection control) throws SQLException {
        // people of single sign-on have no password, and are no administrators
        return new BackupAdministratorFinder(JdbcStatements.list(
                        control,
                        "SELECT organisation_id, id, login, roles FROM account WHERE disabled_at = 0 AND password_hash <> '' AND (administrator = 1 OR roles LIKE '%BRAND_ADMIN%') ORDER BY created_at",
                        row -> new Administrator(
                                row.getString(1), row.getString(2), row.getString(3), row.getString(4)))
                .stream()
                .collect(Collectors.toMap(Administrator::organisation, one -> one, (first, later) -> first)));
    }

    void keepWhereNoneIsLeft(Connection control, Consumer<String> say) throws SQLException {
        Set<String> led = read(control).byOrganisation().keySet();
        List<String> tables = JdbcStatements.tables(control, InstalledDatabaseState.CONTROL).stream()
                .filter(Set.of("api_key", "factor", "mailbox")::contains)
                .toList();
        for (Administrator last : byOrganisation.values()) {
            if (!led.contains(last.organisation())) {
                String id = SqlDump.quoted(last.id());
                JdbcStatements.execute(
                        control,
                        "UPDATE account SET password_hash = '', disabled_at = 0, administrator = 1, roles = "
                                + SqlDump.quoted(last.roles()) + " WHERE id = " + id);
                for (String table : tables) {
                    JdbcStatements.execute(control, "DELETE FROM " + table + " WHERE account_id = " + id);
                }
                say.accept(
                        "WARNING: the organisation of " + last.login()
                                + " has no administrator left. That account has no password now: make a password link for the right person.");
            }
        }
    }
}
