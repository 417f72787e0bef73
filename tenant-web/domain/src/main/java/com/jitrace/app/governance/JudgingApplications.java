package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Newcomer;
import com.jitrace.app.organisation.tenancy.Organisations;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.LockModeType;
import java.util.List;
import java.util.Optional;

/** Lets operators decide about applications: they check the domain and the GS1 licence, set the number of codes, and propose or decline. */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class JudgingApplications {
    private static final int ROWS_MAX = 500;

    private final Databases databases;
    private final ValidatingDomains domains;
    private final Applying applying;
    private final Organisations organisations;
    private final Admission admission;

    @Inject
    private MailingApplicants applicants;

    @Inject
    @SuppressWarnings("NullAway.Init")
    JudgingApplications(
            Databases databases,
            ValidatingDomains domains,
            Applying applying,
            Organisations organisations,
            Admission admission) {
        this.databases = databases;
        this.domains = domains;
        this.applying = applying;
        this.organisations = organisations;
        this.admission = admission;
    }

    /** Applications, open ones first. */
    public List<Application> all() {
        return databases.control(session -> session.createQuery(
                        "from Application a order by case when a.state = :open then 0 else 1 end, a.createdAt desc",
                        Application.class)
                .setParameter("open", Application.State.OPEN)
                .setMaxResults(ROWS_MAX)
                .list());
    }

    /** Open applications, the oldest first. */
    public List<Application> open() {
        return databases.control(session -> session.createQuery(
                        "from Application a where a.state = :open order by a.createdAt, a.id", Application.class)
                .setParameter("open", Application.State.OPEN)
                .setMaxResults(ROWS_MAX)
                .list());
    }

    /** Tries to validate the domain now, and returns the application afterwards; empty when there is none. */
    public Optional<Application> check(String id) {
        return domains.prove(id);
    }

    /**
     * Proposes to admit the brand with this licence; refused until the domain is validated.
     *
     * @param licenceSeen whether the operator has seen the brand's GS1 licence; otherwise it is refused
     */
    public Proposals.Outcome propose(String id, Admission.Grant grant, boolean licenceSeen) {
        Optional<Application> known = find(id);
        Optional<String> fault =
                known.map(application -> fault(application, licenceSeen)).orElse(Optional.of("applications.unknown"));
        if (fault.isPresent() || !move(id, Application.State.OPEN, Application.State.PROPOSED)) {
            return new Proposals.NotTaken(fault.orElse("applications.not-open"));
        }
        Application application = known.orElseThrow();
        return admission.proposeBrand(
                new Newcomer(
                        application.displayName(),
                        application.domain(),
                        application.prefixes(),
                        application.provedBy(),
                        application.provedAt()),
                new Admission.First(application.login(), application.contact(), application.id()),
                grant);
    }

    private Optional<String> fault(Application application, boolean licenceSeen) {
        if (application.state() != Application.State.OPEN) {
            return Optional.of("applications.not-open");
        }
        if (application.provedAt() == 0) {
            return Optional.of("applications.no-proof");
        }
        if (!licenceSeen) {
            return Optional.of("applications.licence-unseen");
        }
        if (organisations.lookalike(application.displayName()).isPresent()) {
            return Optional.of("apply.name-taken");
        }
        return applying.overlapsABrand(application.prefixes()) ? Optional.of("apply.prefixes-taken") : Optional.empty();
    }

    /** Declines an application; false when it is not open. */
    public boolean decline(String id) {
        return move(id, Application.State.OPEN, Application.State.DECLINED);
    }

    private boolean move(String id, Application.State from, Application.State to) {
        return databases.control(session -> {
            Application application = session.find(Application.class, id, LockModeType.PESSIMISTIC_WRITE);
            boolean moves = application != null && application.state() == from;
            if (moves) {
                applicants.move(session, application, to);
            }
            return moves;
        });
    }

    private Optional<Application> find(String id) {
        return databases.control(session -> Optional.ofNullable(session.find(Application.class, id)));
    }
}
