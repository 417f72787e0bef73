package com.jitrace.app.governance;

import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The applications to join the platform, in the control database. */
@Dependent
class BrandApplicationRepository {

    private final Session session;

    @Inject
    BrandApplicationRepository(Session session) {
        this.session = session;
    }

    /** The application for which a proposal with this content was made. */
    Optional<BrandApplication> ofProposal(CanonicalJson content) {
        return content.fields().containsKey("application")
                ? Optional.ofNullable(session.find(BrandApplication.class, content.text("application")))
                : Optional.empty();
    }

    List<BrandApplication> waiting() {
        return session.createQuery(
                        "from BrandApplication a where a.state in (:states) order by a.createdAt, a.id",
                        BrandApplication.class)
                .setParameterList("states", List.of(BrandApplication.State.OPEN, BrandApplication.State.PROPOSED))
                .setMaxResults(BrandApplicationService.OPEN_MAX)
                .list();
    }

    List<BrandApplication> list(int offset, int rowsMax) {
        return session.createQuery(
                        "from BrandApplication a order by case when a.state = :open then 0 else 1 end, sign(a.provedAt) desc, a.createdAt desc, a.id",
                        BrandApplication.class)
                .setParameter("open", BrandApplication.State.OPEN)
                .setFirstResult(offset)
                .setMaxResults(rowsMax)
                .list();
    }

    List<BrandApplication> open(int rowsMax) {
        return session.createQuery(
                        "from BrandApplication a where a.state = :open order by sign(a.provedAt) desc, a.createdAt, a.id",
                        BrandApplication.class)
                .setParameter("open", BrandApplication.State.OPEN)
                .setMaxResults(rowsMax)
                .list();
    }

    Optional<BrandApplication> find(String id) {
        return Optional.ofNullable(session.find(BrandApplication.class, id));
    }

    Optional<BrandApplication> lock(String id) {
        return RowLocks.lock(session, BrandApplication.class, id);
    }

    long countProposed(OrganisationId partner) {
        return Sql.of("SELECT COUNT(*) FROM application WHERE state = 'PROPOSED' AND partner_id = ?", partner.value())
                .number(session);
    }

    void insert(BrandApplication application) {
        session.persist(application);
    }

    void deleteUnproved(String applicationId) {
        Sql.of("DELETE FROM application WHERE id = ? AND proved_at = 0", applicationId)
                .execute(session);
    }

    List<String> proposedNames() {
        return Sql.of("SELECT display_name FROM application WHERE state = 'PROPOSED'")
                .texts(session);
    }

    /** The applications that led to this organisation, if it has an account. */
    List<String> idsIfStaffed(OrganisationId organisation) {
        return Sql.of(
                        "SELECT id FROM application WHERE EXISTS (SELECT 1 FROM account WHERE organisation_id = ?)"
                                + " AND proposal_id IN (SELECT id FROM proposal WHERE kind = 'BRAND' AND content LIKE ?)",
                        organisation.value(),
                        Sql.containing("\"organisation\":\"" + organisation.value()))
                .texts(session);
    }
}
