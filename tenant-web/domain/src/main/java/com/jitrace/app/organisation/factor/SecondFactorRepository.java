package com.jitrace.app.organisation.factor;

import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code factor} in the open database. */
@Dependent
class SecondFactorRepository {

    private final Session session;

    @Inject
    SecondFactorRepository(Session session) {
        this.session = session;
    }

    /** Locks them, so that a code that is sent twice at once counts once. */
    List<SecondFactor> ofAccount(String accountId) {
        return RowLocks.lockAll(
                session,
                SecondFactor.class,
                session.createQuery(
                                "from SecondFactor f where f.accountId = :account order by f.kind, f.label",
                                SecondFactor.class)
                        .setParameter("account", accountId));
    }

    void delete(SecondFactor factor) {
        session.remove(factor);
    }

    Optional<SecondFactor> find(String id) {
        return Optional.ofNullable(session.find(SecondFactor.class, id));
    }

    void insert(SecondFactor factor) {
        session.persist(factor);
    }

    Optional<SecondFactor> lock(String id) {
        return RowLocks.lock(session, SecondFactor.class, id);
    }

    List<String> protectedAccounts(String organisationId) {
        return Sql.of(
                        "SELECT DISTINCT a.id FROM account a JOIN factor f ON f.account_id = a.id WHERE a.organisation_id = ?",
                        organisationId)
                .texts(session);
    }

    void setRequired(String organisationId, boolean required) {
        Sql.of("UPDATE organisation SET requires_factor = ? WHERE id = ?", required ? 1 : 0, organisationId)
                .execute(session);
    }
}
