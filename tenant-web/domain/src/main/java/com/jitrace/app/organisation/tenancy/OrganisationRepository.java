package com.jitrace.app.organisation.tenancy;

import com.jitrace.app.identifier.PartyId;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Reads and writes organisations within a transaction on the control database. */
@Dependent
public class OrganisationRepository {
    private record PartyOwner(PartyId id, String organisationId) {}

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

    /** Whether it has a party for another brand. */
    public boolean worksForOthers(OrganisationId id) {
        return Sql.of(
                                "SELECT COUNT(*) FROM party WHERE organisation_id = ? AND tenant_id <> organisation_id",
                                id.value())
                        .number(session)
                > 0;
    }

    public List<OrganisationId> ids() {
        return Sql.of("SELECT id FROM organisation").texts(session).stream()
                .map(OrganisationId::new)
                .toList();
    }

    /** The organisation of each party that this one acts as, or that acts for it. */
    public Map<PartyId, String> organisationsByParty(OrganisationId id) {
        return Sql.of("SELECT id, organisation_id FROM party WHERE ? IN (organisation_id, tenant_id)", id.value())
                .list(session, PartyOwner.class)
                .stream()
                .collect(Collectors.toMap(PartyOwner::id, PartyOwner::organisationId));
    }

    /** The announced end in milliseconds since 1970, or 0. */
    public long announcedEnd(OrganisationId id) {
        return Sql.of("SELECT ends_at FROM organisation WHERE id = ?", id.value())
                .number(session);
    }

    /** @param end 0 takes the announcement back */
    public void announceEnd(OrganisationId id, long end) {
        Sql.of("UPDATE organisation SET ends_at = ? WHERE id = ? AND ended = 0", end, id.value())
                .execute(session);
    }

    /** Changes nothing unless an end is announced. */
    public void postponeEnd(OrganisationId id, long end) {
        Sql.of("UPDATE organisation SET ends_at = ? WHERE id = ? AND ended = 0 AND ends_at > 0", end, id.value())
                .execute(session);
    }

    public boolean hasEnded(OrganisationId id) {
        return Sql.of("SELECT COUNT(*) FROM organisation WHERE id = ? AND ended = 1", id.value())
                        .number(session)
                > 0;
    }

    public void noteLapsedCases(OrganisationId brand) {
        Sql.of("UPDATE organisation SET lapsed_cases = 1 WHERE id = ?", brand.value())
                .execute(session);
    }

    public List<OrganisationId> brandsWithLapsedCases() {
        return Sql.of("SELECT id FROM organisation WHERE kind = 'BRAND' AND (ended = 1 OR lapsed_cases = 1)")
                .list(session, row -> new OrganisationId(row.getString("id")));
    }
}
