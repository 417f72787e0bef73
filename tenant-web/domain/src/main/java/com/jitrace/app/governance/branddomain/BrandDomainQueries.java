package com.jitrace.app.governance.branddomain;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class BrandDomainQueries {

    private final Session session;
    private final BrandDomainRepository brandDomainRepository;

    @Inject
    BrandDomainQueries(Session session, BrandDomainRepository brandDomainRepository) {
        this.session = session;
        this.brandDomainRepository = brandDomainRepository;
    }

    /** The same, and other changes of this brand's domains wait. It must be the transaction's first read. */
    List<BrandDomain> lockDomainsOf(String brand) {
        Sql.of("SELECT id FROM organisation WHERE id = ? FOR UPDATE", brand).texts(session);
        return brandDomainRepository.ofBrand(brand);
    }
}
