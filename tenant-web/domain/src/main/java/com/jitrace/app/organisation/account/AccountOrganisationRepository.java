package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** What the control database holds around accounts: their organisations, factors and grants. */
@Dependent
class AccountOrganisationRepository {

    private final Session session;

    @Inject
    AccountOrganisationRepository(Session session) {
        this.session = session;
    }

    SignedInUser describe(Account account) {
        return account.signedIn(
                session.find(Organisation.class, account.organisationId()).ownName());
    }

    Organisation.Kind kindOf(SignedInUser who) {
        return session.find(Organisation.class, who.organisationId()).kind();
    }

    void deleteProviderGrants(List<String> federated) {
        Sql.of("DELETE FROM provider_grant WHERE account_id IN (?)", federated).execute(session);
    }

    void deleteRowsOf(String table, OrganisationId organisation) {
        Sql.of("DELETE FROM " + table + " WHERE organisation_id = ?", organisation.value())
                .execute(session);
    }

    void markEnded(OrganisationId organisation) {
        Sql.of("UPDATE organisation SET ended = 1 WHERE id = ?", organisation.value())
                .execute(session);
    }

    Optional<Organisation> lockOrganisation(String id) {
        return RowLocks.lock(session, Organisation.class, id);
    }

    Optional<Organisation> findOrganisation(String id) {
        return Optional.ofNullable(session.find(Organisation.class, id));
    }

    void deleteFactors(String accountId) {
        Sql.of("DELETE FROM factor WHERE account_id = ?", accountId).execute(session);
    }

    List<String> organisationsDueToEnd(long now) {
        return dueToEnd(now).texts(session);
    }

    boolean lockIfDueToEnd(String organisationId, long now) {
        return !Sql.of("? AND id = ? FOR UPDATE", dueToEnd(now), organisationId)
                .texts(session)
                .isEmpty();
    }

    private static Sql dueToEnd(long now) {
        return Sql.of("SELECT id FROM organisation WHERE ended = 0 AND ends_at BETWEEN 1 AND ?", now);
    }
}
