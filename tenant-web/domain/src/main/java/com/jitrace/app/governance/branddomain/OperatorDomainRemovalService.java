package com.jitrace.app.governance.branddomain;

import com.jitrace.app.governance.customer.BrandContractNewsEvent;
import com.jitrace.app.governance.customer.CustomerAccount;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Lets operators see a brand's domains, and remove one that was lost or misleads, even if labels carry it. */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class OperatorDomainRemovalService {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final ServedDomainCache servedDomainCache;
    private final SecurityLog log;
    private final EventPublisher eventPublisher;
    private final BrandDomainRepository brandDomainRepository;

    @Inject
    OperatorDomainRemovalService(
            UnitOfWork unitOfWork,
            Databases databases,
            ServedDomainCache servedDomainCache,
            SecurityLog log,
            EventPublisher eventPublisher,
            BrandDomainRepository brandDomainRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.servedDomainCache = servedDomainCache;
        this.log = log;
        this.eventPublisher = eventPublisher;
        this.brandDomainRepository = brandDomainRepository;
    }

    public List<BrandDomain> of(CustomerAccount customer) {
        return databases.inControlTransaction(() -> brandDomainRepository.ofBrand(customer.id()));
    }

    /** False if the brand has no such name. */
    public boolean remove(CustomerAccount customer, String name) {
        RequestOrigin.requireRecentFactor();
        boolean removed = databases.inControlTransaction(() -> {
            Optional<BrandDomain> domain = BrandDomain.named(brandDomainRepository.lockOfBrand(customer.id()), name);
            domain.ifPresent(brandDomainRepository::delete);
            return domain.isPresent();
        });
        if (removed) {
            servedDomainCache.refresh();
            databases.inTransaction(new OrganisationId(customer.id()), () -> {
                log.recordInTransaction(unitOfWork.user(), SecurityEvent.Kind.DOMAIN_REMOVED, name);
                eventPublisher.publish(
                        new BrandContractNewsEvent(unitOfWork.newId(), "domain.removed", name, "domain", false));
                return true;
            });
        }
        return removed;
    }
}
