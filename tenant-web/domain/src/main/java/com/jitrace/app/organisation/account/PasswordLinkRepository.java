package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.RestoredControlLinkOwner;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code password_link} in the open database. */
@Dependent
class PasswordLinkRepository implements RestoredControlLinkOwner {

    private final Session session;

    @Inject
    PasswordLinkRepository(Session session) {
        this.session = session;
    }

    void endAll(String accountId, long now) {
        Sql.of("UPDATE password_link SET used_at = ? WHERE account_id = ? AND used_at = 0", now, accountId)
                .execute(session);
    }

    Optional<PasswordLink> find(String id) {
        return Optional.ofNullable(session.find(PasswordLink.class, id));
    }

    List<PasswordLink> unconfirmed() {
        return session.createQuery(
                        "from PasswordLink l where l.unconfirmed = 1 and l.usedAt = 0 order by l.createdAt",
                        PasswordLink.class)
                .list();
    }

    void insert(PasswordLink passwordLink) {
        session.persist(passwordLink);
    }

    @Override
    public void endAfterRestore(OrganisationId organisation, long now) {
        Sql.of(
                        "UPDATE password_link SET used_at = ? WHERE used_at = 0 AND account_id IN (SELECT id FROM account WHERE organisation_id = ?)",
                        now,
                        organisation.value())
                .execute(session);
    }
}
