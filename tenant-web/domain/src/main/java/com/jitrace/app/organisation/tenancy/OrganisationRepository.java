package com.jitrace.app.organisation.tenancy;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Reads and writes organisations within a transaction on the control database. */
@Dependent
public class OrganisationRepository {
    private final Session session;

    @Inject
    OrganisationRepository(Session session) {
        this.session = session;
    }

    /** Makes the brand the one that pays for a partner, unless another came first. */
    public void chargeTo(OrganisationId partner, OrganisationId brand) {
        Sql.of(
                        "UPDATE organisation SET paying_brand = ? WHERE id = ? AND kind = 'PARTNER' AND paying_brand IS NULL",
                        brand.value(),
                        partner.value())
                .execute(session);
    }

    /** Whether it has a party for another brand; in a session on the control database. */
    public boolean worksForOthers(OrganisationId id) {
        return Sql.of(
                                "SELECT COUNT(*) FROM party WHERE organisation_id = ? AND tenant_id <> organisation_id",
                                id.value())
                        .number(session)
                > 0;
    }

    /** The same in the caller's transaction on the control database. */
    public boolean hasEnded(OrganisationId id) {
        return Sql.of("SELECT COUNT(*) FROM organisation WHERE id = ? AND ended = 1", id.value())
                        .number(session)
                > 0;
    }
}
