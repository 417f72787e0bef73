package com.jitrace.app.organisation.site;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.QueryCache;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Finds an organisation's sites: those in its own database, and those that its brands listed for it. Call it outside transactions. */
@ApplicationScoped
public class SiteFinder {
    private static final QueryCache.Query<ZoneId> ZONE = new QueryCache.Query<>("console_zone");

    private final Databases databases;
    private final PartnershipService partnershipService;
    private final SiteRepository siteRepository;
    private final TimeZoneSettingRepository timeZoneSettingRepository;

    @Inject
    SiteFinder(
            Databases databases,
            PartnershipService partnershipService,
            SiteRepository siteRepository,
            TimeZoneSettingRepository timeZoneSettingRepository) {
        this.databases = databases;
        this.partnershipService = partnershipService;
        this.siteRepository = siteRepository;
        this.timeZoneSettingRepository = timeZoneSettingRepository;
    }

    /** Its own sites and, for a brand, the shops of its partners; by name. */
    public List<Site> all(OrganisationId self) {
        List<Site> own = databases.inTransaction(self, siteRepository::all);
        return withListed(
                own,
                self,
                party -> partnershipService.state(party) == PartnershipState.ACTIVE,
                siteRepository::listedFor);
    }

    /** One of the organisation's own sites that is open, by its id or its GLN. What it keeps itself goes before what a brand lists. */
    public Optional<Site> open(OrganisationId self, String idOrGln) {
        List<Site> own = databases.inTransaction(self, () -> siteRepository.open(idOrGln));
        return withListed(own, self, party -> true, id -> siteRepository.openListedFor(id, idOrGln)).stream()
                .filter(site -> site.party().isEmpty())
                .min(Comparator.comparing(site -> !site.editable()));
    }

    /** The open site with this id or GLN that each brand lists for it. Empty if it handles the goods of one brand only, or the site counts for any brand. */
    public Map<OrganisationId, Site> byBrand(OrganisationId self, String idOrGln) {
        List<Party> parties = partnershipService.lasting(self);
        Map<OrganisationId, Site> sites = new HashMap<>();
        if (parties.size() > 1) {
            parties.forEach(party -> listed(party, id -> siteRepository.openListedFor(id, idOrGln))
                    .forEach(site -> sites.put(party.tenant(), site)));
        }
        Optional<Site> forAnyBrand = parties.stream()
                .filter(party -> sites.containsKey(party.tenant()))
                .flatMap(party -> listed(
                        party,
                        isOnlyActive(party, parties)
                                ? id -> siteRepository.openListedFor(id, idOrGln)
                                : id -> siteRepository.openListedForAnyBrand(id, idOrGln))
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
                .filter(one -> partnershipService.state(one) == PartnershipState.ACTIVE)
                .toList()
                .equals(List.of(party));
    }

    /** The partner for which the brand itself lists an open site with this GLN; a partner could give its own shop a rival's. */
    public Optional<PartyId> partnerAt(OrganisationId brand, String gln) {
        return databases.readOnly(brand, () -> siteRepository.openAndEditable(gln)).stream()
                .map(Site::party)
                .findFirst();
    }

    private List<Site> listed(Party party, Function<PartyId, List<Site>> query) {
        return databases.inTransaction(party.tenant(), () -> query.apply(party.id()));
    }

    /** The open site at which this person works. */
    public Optional<Site> of(SignedInUser who) {
        return databases
                .inTransaction(who.organisation(), () -> siteRepository.siteIdOf(who.accountId()))
                .flatMap(id -> open(who.organisation(), id));
    }

    /** Adds what the brands of these parties list for the organisation, and sorts by name. */
    private List<Site> withListed(
            List<Site> own, OrganisationId self, Predicate<Party> counts, Function<PartyId, List<Site>> query) {
        List<Site> all = new ArrayList<>(own);
        for (Party party : partnershipService.lasting(self)) {
            if (!party.tenant().equals(self) && counts.test(party)) {
                listed(party, query).forEach(site -> all.add(site.seenByItsPartner()));
            }
        }
        all.sort(Comparator.comparing(Site::name, String.CASE_INSENSITIVE_ORDER));
        return all;
    }

    @Produces
    static FeatureUsageProbe useOfSite() {
        return new FeatureUsageProbe(OptionalBrandFeature.SITES, "SELECT 1 FROM site");
    }

    /** The time zone of the organisation whose database is open. */
    public ZoneId zone() {
        return chosenZone().orElse(ZoneId.of("UTC"));
    }

    /** The same for any organisation, outside transactions. */
    public ZoneId zoneOf(OrganisationId organisation) {
        return databases.cached(organisation, ZONE, List.of(), this::zone);
    }

    /** The day of the organisation whose database is open, at this time in milliseconds since 1970. */
    public LocalDate dayAt(long millis) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(millis), zone());
    }

    /** Empty until the organisation has chosen a zone or listed a site. */
    public Optional<ZoneId> chosenZone() {
        return timeZoneSettingRepository.find();
    }
}
