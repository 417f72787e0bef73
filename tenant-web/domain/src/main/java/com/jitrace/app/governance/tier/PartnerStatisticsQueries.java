package com.jitrace.app.governance.tier;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.site.SiteRepository;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.LicenceAndAuthorisationQueries;
import com.jitrace.app.sync.readmodel.PartnerStockQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** The figures beside each member of a brand's channel. */
@Dependent
class PartnerStatisticsQueries {

    private final Session session;
    private final SiteRepository siteRepository;

    @Inject
    PartnerStatisticsQueries(Session session, SiteRepository siteRepository) {
        this.session = session;
        this.siteRepository = siteRepository;
    }

    Map<PartyId, Long> siteCounts() {
        return siteRepository.countsByPartner(Sql.of("TRUE"));
    }

    /** 1 for each of the parties whose organisation has an account, otherwise 0; in the control database. */
    Map<PartyId, Long> joined(OrganisationId brand, List<PartyId> parties) {
        return Sql.of(
                        "SELECT p.id, EXISTS (SELECT 1 FROM account a WHERE a.organisation_id = p.organisation_id) FROM party p WHERE p.tenant_id = ? AND p.id IN (?)",
                        brand.value(),
                        parties)
                .sumsBy(session, PartyId::new);
    }

    /** The items in the stock of partners that have no authorisation left. */
    long strandedItems(long now) {
        return Sql.of(
                        "SELECT SUM(h.items) FROM partner p JOIN (?) h ON h.custodian = p.party_id WHERE NOT ?",
                        PartnerStockQueries.inStock(),
                        LicenceAndAuthorisationQueries.hasLastingAuthorisation(Sql.of("p.party_id"), now))
                .number(session);
    }

    Map<PartyId, Long> siteCountsOf(List<PartyId> parties) {
        return siteRepository.countsByPartner(Sql.of("party IN (?)", parties));
    }
}
