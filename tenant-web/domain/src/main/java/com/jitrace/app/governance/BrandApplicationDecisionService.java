package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.NewBrand;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Lets operators decide about applications: they check the domain and the GS1 licence, set the number of codes, and propose or decline. */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class BrandApplicationDecisionService {
    /** Most rows in one list. */
    public static final int ROWS_MAX = BrandApplicationWorkflow.ROWS_MAX;

    private final ApplicantDomainValidator applicantDomainValidator;
    private final BrandApplicationService brandApplicationService;

    private final AdmissionService admissionService;
    private final BrandApplicationWorkflow brandApplicationWorkflow;

    @Inject
    BrandApplicationDecisionService(
            ApplicantDomainValidator applicantDomainValidator,
            BrandApplicationService brandApplicationService,
            AdmissionService admissionService,
            BrandApplicationWorkflow brandApplicationWorkflow) {

        this.applicantDomainValidator = applicantDomainValidator;
        this.brandApplicationService = brandApplicationService;
        this.admissionService = admissionService;
        this.brandApplicationWorkflow = brandApplicationWorkflow;
    }

    /** Applications, open ones first. */
    public List<BrandApplication> all() {
        return all(0);
    }

    /** The same after the first {@code offset}. */
    public List<BrandApplication> all(int offset) {
        return brandApplicationWorkflow.all(offset);
    }

    /** Open applications, the oldest first. */
    public List<BrandApplication> open() {
        return brandApplicationWorkflow.open();
    }

    /** Tries to validate the domain now, and returns the application afterwards; empty when there is none. */
    public Optional<BrandApplication> check(String id) {
        return applicantDomainValidator.prove(id);
    }

    /**
     * Proposes to admit the brand with this licence; refused until the domain is validated.
     *
     * @param licenceSeen whether the operator has seen the brand's GS1 licence; otherwise it is refused
     */
    public ProposalService.Outcome propose(String id, AdmissionService.Grant grant, boolean licenceSeen) {
        Optional<BrandApplication> known = brandApplicationWorkflow.find(id);
        Optional<String> fault =
                known.map(application -> fault(application, licenceSeen)).orElse(Optional.of("applications.unknown"));
        if (fault.isPresent()
                || !brandApplicationWorkflow.move(id, BrandApplication.State.OPEN, BrandApplication.State.PROPOSED)) {
            return new ProposalService.NotTaken(fault.orElse("applications.not-open"));
        }
        BrandApplication application = known.orElseThrow();
        return admissionService.proposeBrand(
                new NewBrand(
                        application.displayName(),
                        application.domain(),
                        application.prefixes(),
                        application.provedBy(),
                        application.provedAt()),
                new AdmissionService.First(
                        application.partner().isPresent() ? "" : application.login(),
                        application.contact(),
                        application.id()),
                grant,
                application.partner());
    }

    private Optional<String> fault(BrandApplication application, boolean licenceSeen) {
        if (application.state() != BrandApplication.State.OPEN) {
            return Optional.of("applications.not-open");
        }
        if (application.provedAt() == 0) {
            return Optional.of("applications.no-proof");
        }
        if (!licenceSeen) {
            return Optional.of("applications.licence-unseen");
        }
        if (!application.partner().map(brandApplicationService::canBecomeBrand).orElse(true)) {
            return Optional.of("apply.brand-already");
        }
        if (brandApplicationService.isTakenForBrands(application.displayName())) {
            return Optional.of("applications.name-taken");
        }
        return brandApplicationService.overlapsABrand(application.prefixes())
                ? Optional.of("apply.prefixes-taken")
                : Optional.empty();
    }

    /** Declines an application; false when it is not open. */
    public boolean decline(String id) {
        return brandApplicationWorkflow.move(id, BrandApplication.State.OPEN, BrandApplication.State.DECLINED);
    }
}
