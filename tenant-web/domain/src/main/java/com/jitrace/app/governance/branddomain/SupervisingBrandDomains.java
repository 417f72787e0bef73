package com.jitrace.app.governance.branddomain;

import com.jitrace.app.governance.customer.CustomerAccount;
import com.jitrace.app.governance.customer.CustomerNews;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Lets operators see a brand's domains, and remove one that was lost or misleads, even if labels carry it. */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class SupervisingBrandDomains {
    private final UnitOfWork unitOfWork;
    private final ServedDomains served;
    private final SecurityLog log;
    private final Events events;
    private final BrandDomainRepository brandDomainRepository;

    @Inject
    SupervisingBrandDomains(
            UnitOfWork unitOfWork,
            ServedDomains served,
            SecurityLog log,
            Events events,
            BrandDomainRepository brandDomainRepository) {
        this.unitOfWork = unitOfWork;
        this.served = served;
        this.log = log;
        this.events = events;
        this.brandDomainRepository = brandDomainRepository;
    }

    public List<BrandDomain> of(CustomerAccount customer) {
        return unitOfWork.inControlDatabase(() -> brandDomainRepository.ofBrand(customer.id()));
    }

    /** False if the brand has no such name. */
    public boolean remove(CustomerAccount customer, String name) {
        Caller.requireRecentFactor();
        boolean removed = unitOfWork.inControlDatabase(() -> {
            Optional<BrandDomain> domain = BrandDomain.named(brandDomainRepository.lockOfBrand(customer.id()), name);
            domain.ifPresent(brandDomainRepository::delete);
            return domain.isPresent();
        });
        if (removed) {
            served.refresh();
            unitOfWork.inDatabaseOf(new OrganisationId(customer.id()), () -> {
                log.recordInTransaction(unitOfWork.user(), SecurityEvent.Kind.DOMAIN_REMOVED, name);
                events.publish(new CustomerNews(unitOfWork.newId(), "domain.removed", name, "domain", false));
                return true;
            });
        }
        return removed;
    }
}
