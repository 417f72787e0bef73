package com.jitrace.app.governance.customer;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Finds brands and operators in the control database. */
@Dependent
class CustomerListQueries {

    /** @param ended whether it has left the platform */
    record BrandRow(OrganisationId id, String name, PartyId party, boolean ended) {}

    private final Session session;

    @Inject
    CustomerListQueries(Session session) {
        this.session = session;
    }

    /** By name. */
    List<BrandRow> brands() {
        return Sql.of(
                        "SELECT o.id, o.name, p.id AS party, o.ended FROM organisation o JOIN party p ON p.organisation_id = o.id AND p.tenant_id = o.id WHERE o.kind = 'BRAND' ORDER BY o.name")
                .list(
                        session,
                        row -> new BrandRow(
                                new OrganisationId(row.getString("id")),
                                row.getString("name"),
                                new PartyId(row.getString("party")),
                                row.getBoolean("ended")));
    }

    List<OrganisationId> operators() {
        return Sql.of("SELECT id FROM organisation WHERE kind = 'OPERATOR'")
                .list(session, row -> new OrganisationId(row.getString("id")));
    }
}
