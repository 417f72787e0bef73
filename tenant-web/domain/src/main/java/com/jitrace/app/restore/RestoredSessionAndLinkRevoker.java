package com.jitrace.app.restore;

import com.jitrace.app.consumer.campaign.VoucherService;
import com.jitrace.app.goods.transport.TransportRepository;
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
    private final TransportRepository transportRepository;
    private final PartnershipRepository partnershipRepository;
    private final VoucherService voucherService;

    @Inject
    RestoredSessionAndLinkRevoker(
            @Any Instance<RestoredControlLinkOwner> controlLinks,
            @Any Instance<RestoredLinkOwner> ownLinks,
            TransportRepository transportRepository,
            PartnershipRepository partnershipRepository,
            VoucherService voucherService) {
        this.voucherService = voucherService;
        this.controlLinks = controlLinks.stream().toList();
        this.ownLinks = ownLinks.stream().toList();
        this.transportRepository = transportRepository;
        this.partnershipRepository = partnershipRepository;
    }

    void inControlDatabase(OrganisationId organisation, long now) {
        controlLinks.forEach(links -> links.endAfterRestore(organisation, now));
    }

    void inOwnDatabase(long now) {
        transportRepository.endAllLinks();
        partnershipRepository.setReadsCodes(partnershipRepository.codeReaders(), false);
        ownLinks.forEach(links -> links.endAfterRestore(now));
        voucherService.discardUnused(now);
    }
}
