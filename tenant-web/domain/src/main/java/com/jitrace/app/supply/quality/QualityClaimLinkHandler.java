package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkHandler;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.purchasing.BrandLinkUserContext;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;

/** Opens a claim's link while the claim awaits its answer and the link's grantor holds. The rest of the request then works for the manufacturer. */
@Dependent
class QualityClaimLinkHandler implements SecretLinkHandler<QualityClaimLinkService.OpenLink> {
    private final UnitOfWork unitOfWork;
    private final BrandLinkUserContext brandLinkUserContext;
    private final QualityClaimRepository qualityClaimRepository;

    @Inject
    QualityClaimLinkHandler(
            UnitOfWork unitOfWork,
            BrandLinkUserContext brandLinkUserContext,
            QualityClaimRepository qualityClaimRepository) {
        this.unitOfWork = unitOfWork;
        this.brandLinkUserContext = brandLinkUserContext;
        this.qualityClaimRepository = qualityClaimRepository;
    }

    @Override
    public SecretLinkPurpose purpose() {
        return SecretLinkPurpose.CLAIM_ANSWER;
    }

    @Override
    public Optional<QualityClaimLinkService.OpenLink> open(SecretLink link) {
        return brandLinkUserContext
                .actAsGrantor(link)
                .flatMap(customer -> unitOfWork
                        .readOnly(() -> qualityClaimRepository.find(link.subject()))
                        .filter(QualityClaimView::awaitsAnswer)
                        .map(claim -> new QualityClaimLinkService.OpenLink(link, customer, claim)));
    }
}
