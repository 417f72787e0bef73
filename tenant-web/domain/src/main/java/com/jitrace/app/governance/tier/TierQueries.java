package com.jitrace.app.governance.tier;

import com.jitrace.app.organisation.site.SiteRepository;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class TierQueries {

    private final Session session;
    private final SiteRepository siteRepository;

    @Inject
    TierQueries(Session session, SiteRepository siteRepository) {
        this.session = session;
        this.siteRepository = siteRepository;
    }

    Map<String, Long> siteCounts() {
        return siteRepository.countsByPartner(Sql.of("TRUE"));
    }

    Map<String, Long> itemsByHolder() {
        return items(Sql.of("TRUE")).sums(session);
    }

    Map<String, Long> joined(OrganisationId brand, List<String> parties) {
        return Sql.of(
                        "SELECT p.id, EXISTS (SELECT 1 FROM account a WHERE a.organisation_id = p.organisation_id) FROM party p WHERE p.tenant_id = ? AND p.id IN (?)",
                        brand.value(),
                        parties)
                .sums(session);
    }

    long strandedItems(long now) {
        return Sql.of(
                        "SELECT SUM(h.items) FROM partner p JOIN rm_holding h ON h.addressee = '' AND h.custodian = p.party_id AND h.status = 'released'"
                                + " WHERE NOT EXISTS (SELECT 1 FROM rm_authorisation a WHERE a.to_party = p.party_id AND a.revoked_at = 0 AND a.until_time >= ?)",
                        now)
                .number(session);
    }

    Map<String, Long> siteCountsOf(List<String> parties) {
        return siteRepository.countsByPartner(Sql.of("party IN (?)", parties));
    }

    Map<String, Long> itemsHeldBy(List<String> parties) {
        return items(Sql.of("addressee IN (?) OR addressee = '' AND custodian IN (?)", parties, parties))
                .sums(session);
    }

    private static Sql items(Sql condition) {
        return Sql.of(
                "SELECT IF(addressee = '', custodian, addressee), SUM(items) FROM rm_holding WHERE status = 'released' AND (?) GROUP BY 1",
                condition);
    }
}
