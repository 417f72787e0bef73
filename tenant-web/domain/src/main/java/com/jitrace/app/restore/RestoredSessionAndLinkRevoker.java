package com.jitrace.app.restore;

import com.jitrace.app.consumer.campaign.VoucherService;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.RestoredControlLinkOwner;
import com.jitrace.app.organisation.tenancy.RestoredLinkOwner;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.List;

/** Ends sessions and all links that open something, in the caller's transaction. */
@Dependent
class RestoredSessionAndLinkRevoker {
    private final List<RestoredControlLinkOwner> controlLinks;
    private final List<RestoredLinkOwner> ownLinks;

    private final PartnershipRepository partnershipRepository;
    private final VoucherService voucherService;
    private final SecretLinkService secretLinkService;

    @Inject
    RestoredSessionAndLinkRevoker(
            @Any Instance<RestoredControlLinkOwner> controlLinks,
            @Any Instance<RestoredLinkOwner> ownLinks,
            PartnershipRepository partnershipRepository,
            VoucherService voucherService,
            SecretLinkService secretLinkService) {
        this.voucherService = voucherService;
        this.controlLinks = controlLinks.stream().toList();
        this.ownLinks = ownLinks.stream().toList();

        this.partnershipRepository = partnershipRepository;
        this.secretLinkService = secretLinkService;
    }

    void inControlDatabase(OrganisationId organisation, long now) {
        secretLinkService.endAfterRestore(organisation);
        controlLinks.forEach(links -> links.endAfterRestore(organisation, now));
    }

    void inOwnDatabase(long now) {
        secretLinkService.endAfterRestore();
        partnershipRepository.setReadsCodes(partnershipRepository.codeReaders(), false);
        ownLinks.forEach(links -> links.endAfterRestore(now));
        voucherService.discardUnused(now);
    }
}
