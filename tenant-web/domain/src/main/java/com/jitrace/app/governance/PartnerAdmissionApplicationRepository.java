package com.jitrace.app.governance;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The requests that link a brand with a partner. */
@Dependent
class PartnerAdmissionApplicationRepository {

    private final Session session;

    @Inject
    PartnerAdmissionApplicationRepository(Session session) {
        this.session = session;
    }

    Optional<PartnerAdmissionApplication> find(String brand, String partner) {
        return session.createQuery(
                        "from PartnerAdmissionApplication r where r.brandId = :brand and r.partnerId = :partner",
                        PartnerAdmissionApplication.class)
                .setParameter("brand", brand)
                .setParameter("partner", partner)
                .uniqueResultOptional();
    }

    List<PartnerAdmissionApplication> all() {
        return session.createQuery(
                        "from PartnerAdmissionApplication r order by r.createdAt, r.id",
                        PartnerAdmissionApplication.class)
                .list();
    }

    List<PartnerAdmissionApplication> ofBrand(OrganisationId brand) {
        return session.createQuery(
                        "from PartnerAdmissionApplication r where r.brandId = :brand",
                        PartnerAdmissionApplication.class)
                .setParameter("brand", brand.value())
                .list();
    }

    void insert(PartnerAdmissionApplication partnerRequest) {
        session.persist(partnerRequest);
    }
}
