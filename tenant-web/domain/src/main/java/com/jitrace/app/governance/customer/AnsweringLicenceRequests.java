package com.jitrace.app.governance.customer;

import com.jitrace.app.governance.Admission;
import com.jitrace.app.governance.Proposals;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Lets operators turn a brand's request into a proposal, or decline it. */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class AnsweringLicenceRequests {
    private final UnitOfWork unitOfWork;
    private final Admission admission;
    private final Events events;
    private final LicenceRequestRepository licenceRequestRepository;

    @Inject
    AnsweringLicenceRequests(
            UnitOfWork unitOfWork,
            Admission admission,
            Events events,
            LicenceRequestRepository licenceRequestRepository) {
        this.unitOfWork = unitOfWork;
        this.admission = admission;
        this.events = events;
        this.licenceRequestRepository = licenceRequestRepository;
    }

    /** Proposes what the brand asked for, or else its usual licence. */
    public Proposals.Outcome propose(CustomerAccount customer) {
        OrganisationId brand = new OrganisationId(customer.id());
        OpenLicenceRequest request = unitOfWork.inControlDatabase(() -> {
            licenceRequestRepository.open(brand, customer.usualLicence(), unitOfWork.user(), unitOfWork.now());
            return licenceRequestRepository.ofBrand(brand, unitOfWork.now()).orElseThrow();
        });
        return request.proposed()
                ? new Proposals.NotTaken("customers.proposed-already")
                : admission.grantLicence(
                        brand,
                        new Admission.Grant(request.codes(), customer.balance().endOfNext(request.days())));
    }

    /** Closes the request and tells the brand why. Returns the faults. */
    public List<FieldFault> decline(CustomerAccount customer, String reason) {
        if (customer.request().isEmpty()) {
            return List.of(FieldFault.of("", "customers.no-request"));
        }
        List<FieldFault> faults = SuspendingCustomers.faultsOfReason(reason);
        if (!faults.isEmpty()) {
            return faults;
        }
        OpenLicenceRequest request = customer.request().get();
        // first, so that no request vanishes without an answer; a repetition has the same key
        unitOfWork.inDatabaseOf(new OrganisationId(customer.id()), () -> {
            events.publish(CustomerNews.toBrand("declined " + request.askedAt(), "licence.declined", reason.strip()));
            return true;
        });
        return unitOfWork.inControlDatabase(() -> {
            licenceRequestRepository.close(request);
            return List.of();
        });
    }
}
