package com.jitrace.app.restore;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Suspends, confirms and ends each {@link SuspendedAccessKind}. Each of their tables has a column {@code suspended_at}. */
@Dependent
class SuspendedAccessRepository {

    /** @param undecidedSql false once the access was switched on or ended on its own page */
    private record AccessTable(String name, String idColumn, String nameSql, String undecidedSql) {}

    private final Session session;

    @Inject
    SuspendedAccessRepository(Session session) {
        this.session = session;
    }

    /** Suspends all of this kind that is in force. */
    void suspend(SuspendedAccessKind kind, OrganisationId organisation, List<String> administrators, long now) {
        Sql change = switch (kind) {
            case PERSON -> Sql.of(", disabled_at = ? WHERE disabled_at = 0 AND id NOT IN (?)", now, administrators);
            case KEY -> Sql.of("WHERE revoked_at = 0 AND expires_at > ?", now);
            case PROVIDER -> Sql.of("WHERE TRUE");
            case WEBHOOK -> Sql.of(", state = 'OFF' WHERE state = 'ON'");
            case ROUTE -> Sql.of(", paused = 1 WHERE paused = 0");
            case GRANT -> Sql.of(", revoked = 1 WHERE revoked = 0 AND ends_at > ?", now);
        };
        Sql.of(
                        "UPDATE " + tableOf(kind).name() + " SET suspended_at = ? ? AND ?",
                        now,
                        change,
                        ownedBy(kind, organisation))
                .execute(session);
    }

    List<SuspendedAccess> list(SuspendedAccessKind kind, OrganisationId organisation) {
        return Sql.of(
                        "SELECT " + tableOf(kind).idColumn() + " AS access_id, "
                                + tableOf(kind).nameSql() + " AS access_name FROM "
                                + tableOf(kind).name() + " WHERE ? ORDER BY 2",
                        waiting(kind, organisation))
                .list(
                        session,
                        row -> new SuspendedAccess(kind, row.getString("access_id"), row.getString("access_name")));
    }

    void confirm(SuspendedAccessKind kind, OrganisationId organisation, String id) {
        String change = switch (kind) {
            case PERSON -> ", disabled_at = 0";
            case KEY, PROVIDER -> "";
            case WEBHOOK -> ", state = 'ON'";
            case ROUTE -> ", paused = 0";
            case GRANT -> ", revoked = 0";
        };
        apply(kind, Sql.of("UPDATE " + tableOf(kind).name() + " SET suspended_at = 0" + change), organisation, id);
    }

    /** A key must have been revoked before. */
    void end(SuspendedAccessKind kind, OrganisationId organisation, String id) {
        apply(
                kind,
                Sql.of(
                        kind == SuspendedAccessKind.PROVIDER
                                ? "DELETE FROM " + tableOf(kind).name()
                                : "UPDATE " + tableOf(kind).name() + " SET suspended_at = 0"),
                organisation,
                id);
    }

    private void apply(SuspendedAccessKind kind, Sql change, OrganisationId organisation, String id) {
        Sql.of("? WHERE ? AND " + tableOf(kind).idColumn() + " = ?", change, waiting(kind, organisation), id)
                .execute(session);
    }

    private static Sql waiting(SuspendedAccessKind kind, OrganisationId organisation) {
        return Sql.of("suspended_at > 0 AND " + tableOf(kind).undecidedSql() + " AND ?", ownedBy(kind, organisation));
    }

    private static Sql ownedBy(SuspendedAccessKind kind, OrganisationId organisation) {
        return switch (kind) {
            case PERSON, PROVIDER -> Sql.of("organisation_id = ?", organisation.value());
            case KEY ->
                Sql.of("account_id IN (SELECT id FROM account WHERE organisation_id = ?)", organisation.value());
            case WEBHOOK, ROUTE, GRANT -> Sql.of("TRUE");
        };
    }

    private static AccessTable tableOf(SuspendedAccessKind kind) {
        return switch (kind) {
            case PERSON ->
                new AccessTable(
                        "account", "id", "CONCAT(display_name, ' (', login, ')')", "disabled_at = suspended_at");
            case KEY ->
                new AccessTable(
                        "api_key",
                        "id",
                        "CONCAT(label, ' (', (SELECT login FROM account WHERE account.id = api_key.account_id), ')')",
                        "revoked_at = 0");
            case PROVIDER -> new AccessTable("identity_provider", "organisation_id", "issuer", "TRUE");
            case WEBHOOK -> new AccessTable("webhook", "id", "label", "state = 'OFF'");
            case ROUTE -> new AccessTable("route", "id", "name", "paused = 1");
            case GRANT -> new AccessTable("passport_grant", "id", "holder", "revoked = 1");
        };
    }
}
