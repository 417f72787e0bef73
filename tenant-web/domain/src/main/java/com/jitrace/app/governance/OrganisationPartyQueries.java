package com.jitrace.app.governance;

import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Finds organisations and their parties in the control database. */
@Dependent
class OrganisationPartyQueries {

    private final Session session;

    @Inject
    OrganisationPartyQueries(Session session) {
        this.session = session;
    }

    Optional<Organisation> findOrganisation(String id) {
        return Optional.ofNullable(session.find(Organisation.class, id));
    }

    List<Party> partiesOf(OrganisationId brand) {
        return session.createQuery("from Party p where p.tenantId = :brand", Party.class)
                .setParameter("brand", brand.value())
                .list();
    }
}
