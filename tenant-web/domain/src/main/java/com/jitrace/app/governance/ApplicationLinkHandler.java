package com.jitrace.app.governance;

import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkHandler;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.RestoredControlLinkOwner;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;

/** Opens an application for its applicant. */
@Dependent
class ApplicationLinkHandler implements SecretLinkHandler<BrandApplication>, RestoredControlLinkOwner {

    private final BrandApplicationRepository brandApplicationRepository;
    private final SecretLinkService secretLinkService;

    @Inject
    ApplicationLinkHandler(BrandApplicationRepository brandApplicationRepository, SecretLinkService secretLinkService) {
        this.brandApplicationRepository = brandApplicationRepository;
        this.secretLinkService = secretLinkService;
    }

    @Override
    public SecretLinkPurpose purpose() {
        return SecretLinkPurpose.APPLICATION;
    }

    @Override
    public Optional<BrandApplication> open(SecretLink link) {
        return brandApplicationRepository.find(link.subject());
    }

    /** The link of a brand that has had an account would open a new first account if the restore has left none enabled. */
    @Override
    public void endAfterRestore(OrganisationId organisation, long now) {
        brandApplicationRepository.idsIfStaffed(organisation).forEach(id -> secretLinkService.end(purpose(), id));
    }
}
