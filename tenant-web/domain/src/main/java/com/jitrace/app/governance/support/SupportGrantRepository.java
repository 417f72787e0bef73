package com.jitrace.app.governance.support;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code support_grant} in the open database. */
@Dependent
class SupportGrantRepository {
    /** An account's version changes with its roles and its password and when it is disabled, so the grant ends with each of them. */
    private static final String IN_FORCE = """
        SELECT o.id, o.name, a.display_name, g.ends_at FROM support_grant g JOIN organisation o ON o.id = g.organisation_id
        JOIN account a ON a.id = g.account_id AND a.version = g.account_version WHERE g.organisation_id = ? AND g.ends_at > ?""";

    private final Session session;

    @Inject
    SupportGrantRepository(Session session) {
        this.session = session;
    }

    Optional<SupportGrant> inForce(String brand, long now) {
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
}
