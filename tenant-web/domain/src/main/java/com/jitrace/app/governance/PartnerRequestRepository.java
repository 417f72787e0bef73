package com.jitrace.app.governance;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The requests that link a brand with a partner. */
@Dependent
class PartnerRequestRepository {

    private final Session session;

    @Inject
    PartnerRequestRepository(Session session) {
        this.session = session;
    }

    Optional<PartnerRequest> find(String brand, String partner) {
        return session.createQuery(
                        "from PartnerRequest r where r.brandId = :brand and r.partnerId = :partner",
                        PartnerRequest.class)
                .setParameter("brand", brand)
                .setParameter("partner", partner)
                .uniqueResultOptional();
    }

    List<PartnerRequest> all() {
        return session.createQuery("from PartnerRequest r order by r.createdAt, r.id", PartnerRequest.class)
                .list();
    }

    List<PartnerRequest> ofBrand(OrganisationId brand) {
        return session.createQuery("from PartnerRequest r where r.brandId = :brand", PartnerRequest.class)
                .setParameter("brand", brand.value())
                .list();
    }

    void insert(PartnerRequest partnerRequest) {
        session.persist(partnerRequest);
    }
}
