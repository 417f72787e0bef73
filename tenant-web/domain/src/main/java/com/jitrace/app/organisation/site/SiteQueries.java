package com.jitrace.app.organisation.site;

import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.feature.Feature;
import com.jitrace.app.organisation.feature.FeatureUse;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.partner.Partnerships;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.hibernate.Session;

/** Finds an organisation's sites: those in its own database, and those that its brands listed for it. Call it outside transactions. */
@ApplicationScoped
public class SiteQueries {
    private final Databases databases;
    private final Partnerships partnerships;
    private final Session session;
    private final SiteRepository siteRepository;

    @Inject
    SiteQueries(Databases databases, Partnerships partnerships, Session session, SiteRepository siteRepository) {
        this.databases = databases;
        this.partnerships = partnerships;
        this.session = session;
        this.siteRepository = siteRepository;
    }

    /** Its own sites and, for a brand, the shops of its partners; by name. */
    public List<Site> all(OrganisationId self) {
        return where(self, Sql.of("TRUE"), party -> partnerships.state(party) == PartnershipState.ACTIVE);
    }

    /** One of the organisation's own sites that is open, by its id or its GLN. What it keeps itself goes before what a brand lists. */
    public Optional<Site> open(OrganisationId self, String idOrGln) {
        return where(self, isOpen(idOrGln), party -> true).stream()
                .filter(site -> site.party().isEmpty())
                .min(Comparator.comparing(site -> !site.editable()));
    }

    /** The open site with this id or GLN that each brand lists for it. Empty if it handles the goods of one brand only, or the site counts for any brand. */
    public Map<OrganisationId, Site> byBrand(OrganisationId self, String idOrGln) {
        List<Party> parties = partnerships.lasting(self);
        Map<OrganisationId, Site> sites = new HashMap<>();
        if (parties.size() > 1) {
            parties.forEach(party -> listed(party, isOpen(idOrGln)).forEach(site -> sites.put(party.tenant(), site)));
        }
        Optional<Site> forAnyBrand = parties.stream()
                .filter(party -> sites.containsKey(party.tenant()))
                .flatMap(party ->
                        listed(party, Sql.of("(any_brand OR ?) AND ?", isOnlyActive(party, parties), isOpen(idOrGln)))
                                .stream())
                .findFirst();
        if (forAnyBrand.isPresent() && sites.size() == 1) {
            return Map.of();
        }
        forAnyBrand.ifPresent(site -> parties.forEach(party -> sites.putIfAbsent(party.tenant(), site)));
        return sites;
    }

    private boolean isOnlyActive(Party party, List<Party> parties) {
        return parties.stream()
                .filter(one -> partnerships.state(one) == PartnershipState.ACTIVE)
                .toList()
                .equals(List.of(party));
    }

    /** The partner for which the brand itself lists an open site with this GLN; a partner could give its own shop a rival's. */
    public Optional<String> partnerAt(OrganisationId brand, String gln) {
        return databases.readOnly(brand, () -> siteRepository.where(Sql.of("copied = 0 AND ?", isOpen(gln)))).stream()
                .map(Site::party)
                .findFirst();
    }

    private static Sql isOpen(String idOrGln) {
        String name = Sql.ascii(idOrGln);
        return Sql.of("closed = 0 AND ? <> '' AND (id = ? OR gln = ?)", name, name, name);
    }

    private List<Site> listed(Party party, Sql condition) {
        return databases.inTransaction(
                party.tenant(),
                () -> siteRepository.where(Sql.of("party = ? AND copied = 0 AND ?", party.id(), condition)));
    }

    /** The open site at which this person works. */
    public Optional<Site> of(SignedIn who) {
        return databases
                .inTransaction(
                        who.organisation(),
                        () -> Sql.of("SELECT site_id FROM site_staff WHERE account_id = ?", who.accountId())
                                .texts(session))
                .stream()
                .findFirst()
                .flatMap(id -> open(who.organisation(), id));
    }

    private List<Site> where(OrganisationId self, Sql condition, Predicate<Party> counts) {
        List<Site> all = new ArrayList<>(databases.inTransaction(self, () -> siteRepository.where(condition)));
        for (Party party : partnerships.lasting(self)) {
            if (!party.tenant().equals(self) && counts.test(party)) {
                listed(party, condition).forEach(site -> all.add(site.seenByItsPartner()));
            }
        }
        all.sort(Comparator.comparing(Site::name, String.CASE_INSENSITIVE_ORDER));
        return all;
    }

    @Produces
    static FeatureUse useOfSite() {
        return new FeatureUse(Feature.SITES, "SELECT 1 FROM site");
    }

    /** The time zone of the organisation in whose database the session works. */
    public ZoneId zone() {
        return ZoneId.of(Sql.of("SELECT zone FROM console_zone WHERE zone <> ''")
                .first(session, row -> row.getString("zone"))
                .orElse("UTC"));
    }
}
