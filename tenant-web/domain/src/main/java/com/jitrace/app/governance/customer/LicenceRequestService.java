package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Lets a brand ask the operators for a further licence. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class LicenceRequestService {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final CustomerAccountService customerAccountService;
    private final EventPublisher eventPublisher;
    private final LicencePlanRepository licencePlanRepository;
    private final LicenceRequestRepository licenceRequestRepository;

    @Inject
    LicenceRequestService(
            UnitOfWork unitOfWork,
            Databases databases,
            CustomerAccountService customerAccountService,
            EventPublisher eventPublisher,
            LicencePlanRepository licencePlanRepository,
            LicenceRequestRepository licenceRequestRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.customerAccountService = customerAccountService;
        this.eventPublisher = eventPublisher;
        this.licencePlanRepository = licencePlanRepository;
        this.licenceRequestRepository = licenceRequestRepository;
    }

    /** Asks for the plan with this id, or with "" for the brand's usual licence. Returns the faults; none if the request is open. */
    public List<FieldFault> request(String planId) {
        SignedInUser admin = unitOfWork.user();
        Optional<LicencePlan> plan = planId.isEmpty()
                ? Optional.of(customerAccountService.own().usualLicence())
                : databases.inControlTransaction(() -> licencePlanRepository.find(planId));
        if (plan.isEmpty()) {
            return List.of(FieldFault.of("plan", "plans.unknown"));
        }
        if (!databases.inControlTransaction(
                () -> licenceRequestRepository.open(admin.organisation(), plan.get(), admin, unitOfWork.now()))) {
            return List.of(FieldFault.of("", "licence.asked-already"));
        }
        return unitOfWork.inTransaction(() -> {
            eventPublisher.publish(BrandContractNewsEvent.toOperators(
                    unitOfWork.newId(), "licence.requested", admin.organisationName()));
            return List.of();
        });
    }
}
