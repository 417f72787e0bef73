package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Lets a brand ask the operators for a further licence. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class RequestingLicences {
    private final UnitOfWork unitOfWork;
    private final ReadingCustomers customers;
    private final Events events;
    private final LicencePlanRepository licencePlanRepository;
    private final LicenceRequestRepository licenceRequestRepository;

    @Inject
    RequestingLicences(
            UnitOfWork unitOfWork,
            ReadingCustomers customers,
            Events events,
            LicencePlanRepository licencePlanRepository,
            LicenceRequestRepository licenceRequestRepository) {
        this.unitOfWork = unitOfWork;
        this.customers = customers;
        this.events = events;
        this.licencePlanRepository = licencePlanRepository;
        this.licenceRequestRepository = licenceRequestRepository;
    }

    /** Asks for the plan with this id, or with "" for the brand's usual licence. Returns the faults; none if the request is open. */
    public List<FieldFault> request(String planId) {
        SignedIn admin = unitOfWork.user();
        Optional<LicencePlan> plan = planId.isEmpty()
                ? Optional.of(customers.own().usualLicence())
                : unitOfWork.inControlDatabase(() -> licencePlanRepository.find(planId));
        if (plan.isEmpty()) {
            return List.of(FieldFault.of("plan", "plans.unknown"));
        }
        if (!unitOfWork.inControlDatabase(
                () -> licenceRequestRepository.open(admin.organisation(), plan.get(), admin, unitOfWork.now()))) {
            return List.of(FieldFault.of("", "licence.asked-already"));
        }
        return unitOfWork.inTransaction(() -> {
            events.publish(CustomerNews.toOperators(unitOfWork.newId(), "licence.requested", admin.organisationName()));
            return List.of();
        });
    }
}
