package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code invitation} in the open database. */
@Dependent
class InvitationRepository {

    private final Session session;

    @Inject
    InvitationRepository(Session session) {
        this.session = session;
    }

    List<Invitation> ofLogin(OrganisationId organisation, String login) {
        return session.createQuery(
                        "from Invitation i where i.organisationId = :organisation and i.login = :login",
                        Invitation.class)
                .setParameter("organisation", organisation.value())
                .setParameter("login", login)
                .list();
    }

    void deleteOfLogin(String organisationId, String login) {
        Sql.of("DELETE FROM invitation WHERE organisation_id = ? AND login = ?", organisationId, login)
                .execute(session);
    }

    void insert(Invitation invitation) {
        session.persist(invitation);
    }

    Optional<Invitation> first(OrganisationId organisation) {
        return session.createQuery(
                        "from Invitation i where i.organisationId = :organisation order by i.createdAt",
                        Invitation.class)
                .setParameter("organisation", organisation.value())
                .setMaxResults(1)
                .uniqueResultOptional();
    }

    List<Invitation> unexpired(OrganisationId organisation, long now) {
        return session.createQuery(
                        "from Invitation i where i.organisationId = :own and i.expiresAt > :now"
                                + " order by i.createdAt",
                        Invitation.class)
                .setParameter("own", organisation.value())
                .setParameter("now", now)
                .list();
    }

    List<Invitation> foundingInvitations(String login) {
        return session.createQuery("from Invitation i where i.login = :login and i.createdBy = :by", Invitation.class)
                .setParameter("login", login)
                .setParameter("by", InvitationService.BY_THE_INSTALLATION)
                .list();
    }

    void flush() {
        session.flush();
    }

    Optional<Invitation> find(String id) {
        return Optional.ofNullable(session.find(Invitation.class, id));
    }
}
