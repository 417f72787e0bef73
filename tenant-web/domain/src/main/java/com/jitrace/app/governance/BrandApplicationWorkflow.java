package com.jitrace.app.governance;

import com.jitrace.app.goods.catalogue.ApplicantProductService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Reads brands' applications and moves them, and brands' requests for partners, from state to state; the caller has checked the permission. */
@ApplicationScoped
class BrandApplicationWorkflow {
    static final int ROWS_MAX = 500;

    private final Databases databases;
    private final ApplicantMailSender applicantMailSender;
    private final ApplicantProductService applicantProductService;
    private final BrandApplicationRepository brandApplicationRepository;
    private final PartnerAdmissionApplicationRepository partnerAdmissionApplicationRepository;

    @Inject
    BrandApplicationWorkflow(
            Databases databases,
            ApplicantMailSender applicantMailSender,
            ApplicantProductService applicantProductService,
            BrandApplicationRepository brandApplicationRepository,
            PartnerAdmissionApplicationRepository partnerAdmissionApplicationRepository) {
        this.applicantProductService = applicantProductService;
        this.databases = databases;
        this.applicantMailSender = applicantMailSender;
        this.brandApplicationRepository = brandApplicationRepository;
        this.partnerAdmissionApplicationRepository = partnerAdmissionApplicationRepository;
    }

    /** Open ones first, and among them those with a validated domain. */
    List<BrandApplication> all(int offset) {
        return databases.inControlTransaction(() -> brandApplicationRepository.list(offset, ROWS_MAX));
    }

    /** Those with a validated domain first, then the oldest. */
    List<BrandApplication> open() {
        return databases.inControlTransaction(() -> brandApplicationRepository.open(ROWS_MAX));
    }

    Optional<BrandApplication> find(String id) {
        return databases.inControlTransaction(() -> brandApplicationRepository.find(id));
    }

    boolean move(String id, BrandApplication.State from, BrandApplication.State to) {
        return databases.inControlTransaction(() -> {
            Optional<BrandApplication> application =
                    brandApplicationRepository.lock(id).filter(found -> found.state() == from);
            application.ifPresent(found -> applicantMailSender.move(found, to));
            return application.isPresent();
        });
    }

    /** Moves the application or request for which the proposal was made, if it still waits for that proposal. */
    void move(
            GovernanceProposal proposal,
            BrandApplication.State application,
            PartnerAdmissionApplication.State request) {
        CanonicalJson content = proposal.content();
        databases.inControlTransaction(() -> {
            if (proposal.kind() == GovernanceProposal.Kind.BRAND) {
                brandApplicationRepository
                        .ofProposal(content)
                        .filter(found -> found.state() == BrandApplication.State.PROPOSED)
                        .ifPresent(found -> applicantMailSender.move(found, application));
            } else if (proposal.kind() == GovernanceProposal.Kind.PARTNER) {
                partnerAdmissionApplicationRepository
                        .find(content.text("brand"), content.text("partner"))
                        .filter(found -> found.state() == PartnerAdmissionApplication.State.PROPOSED)
                        .ifPresent(found -> found.moveTo(request));
            }
            return true;
        });
    }

    /** Gives the brand that a proposal with this content admits the products of its application. */
    void handOverProducts(CanonicalJson content) {
        content.optionalText("application")
                .ifPresent(
                        id -> applicantProductService.handOver(id, new OrganisationId(content.text("organisation"))));
    }
}
