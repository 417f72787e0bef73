package com.jitrace.app.governance.customer;

import com.jitrace.app.governance.AdmissionService;
import com.jitrace.app.governance.ProposalService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Lets operators turn a brand's request into a proposal, or decline it. */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class LicenceRequestDecisionService {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final AdmissionService admissionService;
    private final EventPublisher eventPublisher;
    private final LicenceRequestRepository licenceRequestRepository;

    @Inject
    LicenceRequestDecisionService(
            UnitOfWork unitOfWork,
            Databases databases,
            AdmissionService admissionService,
            EventPublisher eventPublisher,
            LicenceRequestRepository licenceRequestRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.admissionService = admissionService;
        this.eventPublisher = eventPublisher;
        this.licenceRequestRepository = licenceRequestRepository;
    }

    /** Proposes what the brand asked for, or else its usual licence. */
    public ProposalService.Outcome propose(CustomerAccount customer) {
        OrganisationId brand = new OrganisationId(customer.id());
        PendingLicenceRequest request = databases.inControlTransaction(() -> {
            licenceRequestRepository.open(brand, customer.usualLicence(), unitOfWork.user(), unitOfWork.now());
            return licenceRequestRepository.ofBrand(brand, unitOfWork.now()).orElseThrow();
        });
        return request.proposed()
                ? new ProposalService.NotTaken("customers.proposed-already")
                : admissionService.grantLicence(
                        brand,
                        new AdmissionService.Grant(
                                request.codes(), customer.balance().endOfNext(request.days())));
    }

    /** Closes the request and tells the brand why. Returns the faults. */
    public List<FieldFault> decline(CustomerAccount customer, String reason) {
        if (customer.request().isEmpty()) {
            return List.of(FieldFault.of("", "customers.no-request"));
        }
        List<FieldFault> faults = CustomerSuspensionService.faultsOfReason(reason);
        if (!faults.isEmpty()) {
            return faults;
        }
        PendingLicenceRequest request = customer.request().get();
        // first, so that no request vanishes without an answer; a repetition has the same key
        databases.inTransaction(new OrganisationId(customer.id()), () -> {
            eventPublisher.publish(BrandContractNewsEvent.toBrand(
                    "declined " + request.askedAt(), "licence.declined", reason.strip()));
            return true;
        });
        return databases.inControlTransaction(() -> {
            licenceRequestRepository.close(request);
            return List.of();
        });
    }
}
