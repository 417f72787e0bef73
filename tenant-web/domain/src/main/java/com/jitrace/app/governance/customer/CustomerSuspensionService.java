package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.suspension.BrandSuspension;
import com.jitrace.app.organisation.suspension.SuspensionQueries;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Lets an operator stop and resume a brand's new work. The brand and all operators are notified. */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class CustomerSuspensionService {
    static final int REASON_CHARACTERS_MAX = 200;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final SecurityLog log;
    private final EventPublisher eventPublisher;
    private final SuspensionQueries suspensionQueries;
    private final LicenceWarningRepository licenceWarningRepository;

    @Inject
    CustomerSuspensionService(
            UnitOfWork unitOfWork,
            Databases databases,
            SecurityLog log,
            EventPublisher eventPublisher,
            SuspensionQueries suspensionQueries,
            LicenceWarningRepository licenceWarningRepository) {
        this.licenceWarningRepository = licenceWarningRepository;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.log = log;
        this.eventPublisher = eventPublisher;
        this.suspensionQueries = suspensionQueries;
    }

    /** Returns the faults. For a suspended brand it changes only the reason. */
    public List<FieldFault> suspend(CustomerAccount customer, String reason) {
        RequestOrigin.requireRecentFactor();
        List<FieldFault> faults = faultsOfReason(reason);
        if (faults.isEmpty()) {
            databases.inTransaction(new OrganisationId(customer.id()), () -> {
                licenceWarningRepository.suspend(new BrandSuspension(
                        suspensionQueries.find().map(BrandSuspension::since).orElseGet(unitOfWork::now),
                        reason.strip()));
                log.recordInTransaction(unitOfWork.user(), SecurityEvent.Kind.SUSPENDED, reason.strip());
                eventPublisher.publish(
                        BrandContractNewsEvent.toBrand(unitOfWork.newId(), "customer.suspended", reason.strip()));
                eventPublisher.publish(
                        BrandContractNewsEvent.toOperators(unitOfWork.newId(), "customers.suspended", customer.name()));
                return true;
            });
            log.record(unitOfWork.user(), SecurityEvent.Kind.SUSPENDED, customer.name());
        }
        return faults;
    }

    /** Does nothing for a brand that is not suspended. */
    public void resume(CustomerAccount customer) {
        RequestOrigin.requireRecentFactor();
        if (customer.suspension().isPresent()) {
            databases.inTransaction(new OrganisationId(customer.id()), () -> {
                licenceWarningRepository.resume();
                log.recordInTransaction(unitOfWork.user(), SecurityEvent.Kind.RESUMED, "");
                eventPublisher.publish(BrandContractNewsEvent.toBrand(unitOfWork.newId(), "customer.resumed", ""));
                eventPublisher.publish(
                        BrandContractNewsEvent.toOperators(unitOfWork.newId(), "customers.resumed", customer.name()));
                return true;
            });
            log.record(unitOfWork.user(), SecurityEvent.Kind.RESUMED, customer.name());
        }
    }

    static List<FieldFault> faultsOfReason(String reason) {
        return reason.isBlank() || reason.length() > REASON_CHARACTERS_MAX
                ? List.of(FieldFault.of("reason", "customers.reason-bad", REASON_CHARACTERS_MAX))
                : List.of();
    }
}
