package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.RestoredControlLinkOwner;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** The brands' grants of support access, in the control database; a brand has one at most. */
@Dependent
public class SupportGrantRepository implements RestoredControlLinkOwner {
    /** An account's version changes with its roles and its password and when it is disabled, so the grant ends with each of them. */
    private static final String IN_FORCE = """
        SELECT o.id, o.name, a.display_name, g.ends_at FROM support_grant g JOIN organisation o ON o.id = g.organisation_id
        JOIN account a ON a.id = g.account_id AND a.version = g.account_version WHERE g.organisation_id = ? AND g.ends_at > ?""";

    private final Session session;

    @Inject
    SupportGrantRepository(Session session) {
        this.session = session;
    }

    public Optional<SupportGrant> inForce(String brand, long now) {
        return Sql.of(IN_FORCE, Sql.ascii(brand), now)
                .list(
                        session,
                        row -> new SupportGrant(
                                row.getString("id"),
                                row.getString("name"),
                                row.getString("display_name"),
                                row.getLong("ends_at")))
                .stream()
                .findFirst();
    }

    /** Grants access to the account's organisation, unless the account is disabled. */
    public void replace(String accountId, String keyLine, long endsAt) {
        Sql.of(
                        "REPLACE INTO support_grant (organisation_id, account_id, account_version, key_line, ends_at)"
                                + " SELECT organisation_id, id, version, ?, ? FROM account WHERE id = ? AND disabled_at = 0",
                        keyLine,
                        endsAt,
                        accountId)
                .execute(session);
    }

    public void delete(String brand) {
        Sql.of("DELETE FROM support_grant WHERE organisation_id = ?", brand).execute(session);
    }

    void deleteOfKey(String accountId, String keyLine) {
        Sql.of("DELETE FROM support_grant WHERE account_id = ? AND key_line = ?", accountId, keyLine)
                .execute(session);
    }

    @Override
    public void endAfterRestore(OrganisationId organisation, long now) {
        delete(organisation.value());
    }
}
