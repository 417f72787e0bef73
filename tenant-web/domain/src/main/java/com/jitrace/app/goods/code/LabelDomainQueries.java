package com.jitrace.app.goods.code;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Finds the domain that a brand has chosen for its labels, in the control database. */
@Dependent
class LabelDomainQueries {

    private final Session session;

    @Inject
    LabelDomainQueries(Session session) {
        this.session = session;
    }

    Optional<String> hostOnLabels(OrganisationId brand) {
        return Sql.of("SELECT name FROM brand_domain WHERE organisation_id = ? AND state = 'ON_LABELS'", brand.value())
                .first(session, row -> row.getString("name"));
    }
}
