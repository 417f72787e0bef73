package com.jitrace.app.restore;

/** What a restore suspends, because it may have been ended after the backup. Each table has a column {@code suspended_at}. */
public enum AccessKind {
    /** Not administrators, who have to confirm the rest, and no one in an organisation without one. */
    PERSON("account", "id", "CONCAT(display_name, ' (', login, ')')", "disabled_at = suspended_at"),
    KEY(
            "api_key",
            "id",
            "CONCAT(label, ' (', (SELECT login FROM account WHERE account.id = api_key.account_id), ')')",
            "revoked_at = 0"),
    PROVIDER("identity_provider", "organisation_id", "issuer", "TRUE"),
    WEBHOOK("webhook", "id", "label", "state = 'OFF'"),
    ROUTE("route", "id", "name", "paused = 1"),
    GRANT("passport_grant", "id", "holder", "revoked = 1");

    final String table;
    final String idColumn;
    final String nameSql;

    /** False once it was switched on or ended on its own page. */
    final String undecidedSql;

    AccessKind(String table, String idColumn, String nameSql, String undecidedSql) {
        this.table = table;
        this.idColumn = idColumn;
        this.nameSql = nameSql;
        this.undecidedSql = undecidedSql;
    }

    boolean isInControlDatabase() {
        return this == PERSON || this == KEY || this == PROVIDER;
    }
}
