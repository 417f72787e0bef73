package com.jitrace.app.restore;

import com.jitrace.app.leaving.EndingOrganisation;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class RestoreQueries {

    private final Session session;
    private final PartnershipRepository partnershipRepository;

    @Inject
    RestoreQueries(Session session, PartnershipRepository partnershipRepository) {
        this.session = session;
        this.partnershipRepository = partnershipRepository;
    }

    /** Suspends all of this kind that is in force. */
    void suspend(AccessKind kind, OrganisationId organisation, List<String> administrators, long now) {
        Sql change = switch (kind) {
            case PERSON -> Sql.of(", disabled_at = ? WHERE disabled_at = 0 AND id NOT IN (?)", now, administrators);
            case KEY -> Sql.of("WHERE revoked_at = 0 AND expires_at > ?", now);
            case PROVIDER -> Sql.of("WHERE TRUE");
            case WEBHOOK -> Sql.of(", state = 'OFF' WHERE state = 'ON'");
            case ROUTE -> Sql.of(", paused = 1 WHERE paused = 0");
            case GRANT -> Sql.of(", revoked = 1 WHERE revoked = 0 AND ends_at > ?", now);
        };
        Sql.of("UPDATE " + kind.table + " SET suspended_at = ? ? AND ?", now, change, ownedBy(kind, organisation))
                .execute(session);
    }

    List<SuspendedAccess> suspendedAccess(AccessKind kind, OrganisationId organisation) {
        return Sql.of(
                        "SELECT " + kind.idColumn + ", " + kind.nameSql + " FROM " + kind.table + " WHERE ? ORDER BY 2",
                        waiting(kind, organisation))
                .list(session, row -> new SuspendedAccess(kind, row.getString(1), row.getString(2)));
    }

    void confirm(AccessKind kind, OrganisationId organisation, String id) {
        String change = switch (kind) {
            case PERSON -> ", disabled_at = 0";
            case KEY, PROVIDER -> "";
            case WEBHOOK -> ", state = 'ON'";
            case ROUTE -> ", paused = 0";
            case GRANT -> ", revoked = 0";
        };
        apply(kind, Sql.of("UPDATE " + kind.table + " SET suspended_at = 0" + change), organisation, id);
    }

    /** A key must have been revoked before. */
    void end(AccessKind kind, OrganisationId organisation, String id) {
        apply(
                kind,
                Sql.of(
                        kind == AccessKind.PROVIDER
                                ? "DELETE FROM " + kind.table
                                : "UPDATE " + kind.table + " SET suspended_at = 0"),
                organisation,
                id);
    }

    List<String> organisationIds() {
        return Sql.of("SELECT id FROM organisation").texts(session);
    }

    void postponeEnd(long now, OrganisationId organisation) {
        Sql.of(
                        "UPDATE organisation SET ends_at = ? WHERE id = ? AND ended = 0 AND ends_at > 0",
                        now + EndingOrganisation.NOTICE.toMillis(),
                        organisation.value())
                .execute(session);
    }

    List<Map.Entry<String, String>> partiesOf(OrganisationId organisation) {
        return Sql.of(
                        "SELECT id, organisation_id FROM party WHERE ? IN (organisation_id, tenant_id)",
                        organisation.value())
                .list(session, row -> Map.entry(row.getString("id"), row.getString("organisation_id")));
    }

    String holderOfAuthorisation(String auth) {
        return partnershipRepository.partnerName(Sql.of("(SELECT to_party FROM rm_authorisation WHERE id = ?)", auth));
    }

    private void apply(AccessKind kind, Sql change, OrganisationId organisation, String id) {
        Sql.of("? WHERE ? AND " + kind.idColumn + " = ?", change, waiting(kind, organisation), id)
                .execute(session);
    }

    private static Sql waiting(AccessKind kind, OrganisationId organisation) {
        return Sql.of("suspended_at > 0 AND " + kind.undecidedSql + " AND ?", ownedBy(kind, organisation));
    }

    private static Sql ownedBy(AccessKind kind, OrganisationId organisation) {
        return switch (kind) {
            case PERSON, PROVIDER -> Sql.of("organisation_id = ?", organisation.value());
            case KEY ->
                Sql.of("account_id IN (SELECT id FROM account WHERE organisation_id = ?)", organisation.value());
            case WEBHOOK, ROUTE, GRANT -> Sql.of("TRUE");
        };
    }
}
