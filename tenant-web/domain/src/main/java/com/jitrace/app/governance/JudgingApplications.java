package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Newcomer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Lets operators decide about applications: they check the domain and the GS1 licence, set the number of codes, and propose or decline. */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class JudgingApplications {
    /** Most rows in one list. */
    public static final int ROWS_MAX = Applications.ROWS_MAX;

    private final ValidatingDomains domains;
    private final Applying applying;

    private final Admission admission;
    private final Applications applications;

    @Inject
    JudgingApplications(ValidatingDomains domains, Applying applying, Admission admission, Applications applications) {

        this.domains = domains;
        this.applying = applying;
        this.admission = admission;
        this.applications = applications;
    }

    /** Applications, open ones first. */
    public List<Application> all() {
        return all(0);
    }

    /** The same after the first {@code offset}. */
    public List<Application> all(int offset) {
        return applications.all(offset);
    }

    /** Open applications, the oldest first. */
    public List<Application> open() {
        return applications.open();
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
        Optional<Application> known = applications.find(id);
        Optional<String> fault =
                known.map(application -> fault(application, licenceSeen)).orElse(Optional.of("applications.unknown"));
        if (fault.isPresent() || !applications.move(id, Application.State.OPEN, Application.State.PROPOSED)) {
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
                new Admission.First(
                        application.partner().isPresent() ? "" : application.login(),
                        application.contact(),
                        application.id()),
                grant,
                application.partner());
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
        if (!application.partner().map(applying::canBecomeBrand).orElse(true)) {
            return Optional.of("apply.brand-already");
        }
        if (applying.isTakenForBrands(application.displayName())) {
            return Optional.of("applications.name-taken");
        }
        return applying.overlapsABrand(application.prefixes()) ? Optional.of("apply.prefixes-taken") : Optional.empty();
    }

    /** Declines an application; false when it is not open. */
    public boolean decline(String id) {
        return applications.move(id, Application.State.OPEN, Application.State.DECLINED);
    }
}
