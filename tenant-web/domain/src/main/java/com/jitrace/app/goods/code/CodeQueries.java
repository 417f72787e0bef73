package com.jitrace.app.goods.code;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class CodeQueries {

    private final Session session;

    @Inject
    CodeQueries(Session session) {
        this.session = session;
    }

    List<String> onLabels(OrganisationId brand) {
        Sql chosen = Sql.of(
                "SELECT name FROM brand_domain WHERE organisation_id = ? AND state = 'ON_LABELS'", brand.value());
        return chosen.texts(session);
    }
}
