package com.jitrace.app.governance;

import com.jitrace.app.goods.catalogue.ApplicantProductRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.LockModeType;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads brands' applications and moves them, and brands' requests for partners, from state to state; the caller has checked the permission. */
@ApplicationScoped
class Applications {
    static final int ROWS_MAX = 500;

    private final Databases databases;
    private final MailingApplicants applicants;
    private final ApplicantProductRepository applicantProductRepository;

    @Inject
    Applications(Databases databases, MailingApplicants applicants, ApplicantProductRepository applicantProductRepository) {
        this.applicantProductRepository = applicantProductRepository;
        this.databases = databases;
        this.applicants = applicants;
    }

    /** Open ones first, and among them those with a validated domain. */
    List<Application> all(int offset) {
        return databases.control(session -> session.createQuery(
                        "from Application a order by case when a.state = :open then 0 else 1 end, sign(a.provedAt) desc, a.createdAt desc, a.id",
                        Application.class)
                .setParameter("open", Application.State.OPEN)
                .setFirstResult(offset)
                .setMaxResults(ROWS_MAX)
                .list());
    }

    /** Those with a validated domain first, then the oldest. */
    List<Application> open() {
        return databases.control(session -> session.createQuery(
                        "from Application a where a.state = :open order by sign(a.provedAt) desc, a.createdAt, a.id",
                        Application.class)
                .setParameter("open", Application.State.OPEN)
                .setMaxResults(ROWS_MAX)
                .list());
    }

    Optional<Application> find(String id) {
        return databases.control(session -> Optional.ofNullable(session.find(Application.class, id)));
    }

    boolean move(String id, Application.State from, Application.State to) {
        return databases.control(session -> {
            Application application = session.find(Application.class, id, LockModeType.PESSIMISTIC_WRITE);
            boolean moves = application != null && application.state() == from;
            if (moves) {
                applicants.move(session, application, to);
            }
            return moves;
        });
    }

    /** Moves the application or request for which the proposal was made, if it still waits for that proposal. */
    void move(Proposal proposal, Application.State application, PartnerRequest.State request) {
        CanonicalJson content = proposal.content();
        databases.control(session -> {
            if (proposal.kind() == Proposal.Kind.BRAND) {
                application(session, content)
                        .filter(found -> found.state() == Application.State.PROPOSED)
                        .ifPresent(found -> applicants.move(session, found, application));
            } else if (proposal.kind() == Proposal.Kind.PARTNER) {
                request(session, content.text("brand"), content.text("partner"))
                        .filter(found -> found.state() == PartnerRequest.State.PROPOSED)
                        .ifPresent(found -> found.moveTo(request));
            }
            return true;
        });
    }

    /** The application for which a proposal with this content was made. */
    static Optional<Application> application(Session session, CanonicalJson content) {
        return content.fields().containsKey("application")
                ? Optional.ofNullable(session.find(Application.class, content.text("application")))
                : Optional.empty();
    }

    static Optional<PartnerRequest> request(Session session, String brand, String partner) {
        return session.createQuery(
                        "from PartnerRequest r where r.brandId = :brand and r.partnerId = :partner",
                        PartnerRequest.class)
                .setParameter("brand", brand)
                .setParameter("partner", partner)
                .uniqueResultOptional();
    }

    /** Gives the brand that a proposal with this content admits the products of its application. */
    void handOverProducts(CanonicalJson content) {
        content.optionalText("application")
                .ifPresent(id -> applicantProductRepository.handOver(id, new OrganisationId(content.text("organisation"))));
    }
}
