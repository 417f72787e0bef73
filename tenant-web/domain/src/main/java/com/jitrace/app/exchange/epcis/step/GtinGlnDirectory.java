package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.site.Site;
import com.jitrace.app.organisation.site.SiteRepository;
import com.jitrace.app.organisation.tenancy.AsciiColumn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The GTINs and GLNs that an organisation knows through its brands. A brand's sites count only for its goods, and what other partners say of themselves never does. */
final class GtinGlnDirectory {
    /** @param ownParty as which the organisation acts for it */
    private record BrandSites(PartyId brandParty, PartyId ownParty, Map<String, List<Site>> byGln) {
        Set<PartyId> parties(String gln) {
            return byGln.getOrDefault(gln, List.of()).stream()
                    .map(site -> site.party().isEmpty() ? brandParty : site.party())
                    .collect(Collectors.toSet());
        }
    }

    private final Set<String> gtins = new HashSet<>();
    private final Map<String, Site> ownSites = new HashMap<>();
    private final Map<String, Site> sitesForAnyBrand = new HashMap<>();
    private final Map<OrganisationId, BrandSites> brands = new HashMap<>();

    GtinGlnDirectory(
            SiteRepository siteRepository,
            ProductRepository productRepository,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PartnerLookup partnerLookup,
            OrganisationId self) {
        Supplier<List<Site>> withGln = siteRepository::openWithGln;
        for (Party party : organisationDirectory.parties(self, PartyScope.NOT_DECLINED)) {
            OrganisationId brand = party.tenant();
            List<Site> sites = partnerLookup.lasts(party) ? databases.readOnly(brand, withGln) : List.of();
            if (sites.stream().anyMatch(site -> site.party().equals(party.id()))) {

                databases
                        .readOnly(brand, () -> siteRepository.openWithGlnForAnyBrand(party.id()))
                        .forEach(site -> sitesForAnyBrand.put(site.gln(), site));
            }
            gtins.addAll(databases.readOnly(brand, productRepository::gtins));
            brands.put(
                    brand,
                    new BrandSites(
                            organisationDirectory.brandParty(brand),
                            party.id(),
                            sites.stream().collect(Collectors.groupingBy(Site::gln))));
        }
        databases.readOnly(self, withGln).stream()
                .filter(site -> site.party().isEmpty())
                .forEach(site -> ownSites.put(site.gln(), site));
    }

    boolean hasProduct(String gtin) {
        return gtins.contains(gtin);
    }

    private static String gln(String uri) {
        String link = Epc.canonical(uri);
        return Epc.part(link, "414") + Epc.part(link, "417");
    }

    /** Where it happened: at the read point, else at the business location. */
    Optional<PlaceInput> place(EpcisEvent event, Set<OrganisationId> brandsOfGoods) {
        return place(event.word("readPoint/id"), brandsOfGoods)
                .or(() -> place(event.word("bizLocation/id"), brandsOfGoods));
    }

    private Optional<PlaceInput> place(String uri, Set<OrganisationId> brandsOfGoods) {
        if (uri.isEmpty()) {
            return Optional.empty();
        }
        return uri.startsWith(EpcisEvent.REGION_URN)
                ? Regions.code(uri.substring(EpcisEvent.REGION_URN.length()))
                        .flatMap(region -> PlaceInput.read(region, ""))
                : Optional.ofNullable(ownSites.get(gln(uri)))
                        .map(PlaceInput::of)
                        .or(() -> listedByEach(gln(uri), brandsOfGoods))
                        .or(() -> Optional.ofNullable(sitesForAnyBrand.get(gln(uri)))
                                .map(PlaceInput::of));
    }

    private Optional<PlaceInput> listedByEach(String gln, Set<OrganisationId> brandsOfGoods) {
        List<Optional<PlaceInput>> places = brandsOfGoods.stream()
                .map(brand -> Objects.requireNonNull(brands.get(brand)).byGln().getOrDefault(gln, List.of()).stream()
                        .filter(site -> site.party().equals(ownParty(brand)))
                        .findFirst()
                        .map(PlaceInput::of))
                .distinct()
                .toList();
        return places.size() == 1 ? places.getFirst() : Optional.empty();
    }

    /** Whether the event tells of a step of another party, as the events in a despatch advice do. */
    boolean isOfAnotherParty(EpcisEvent event, OrganisationId brand) {
        Set<PartyId> authors = authors(event, brand);
        return !authors.isEmpty() && !authors.contains(ownParty(brand));
    }

    Set<PartyId> authors(EpcisEvent event, OrganisationId brand) {
        return Stream.of("jitrace:author", "readPoint/id", "bizLocation/id")
                .map(event::word)
                .filter(uri -> !uri.isEmpty())
                .findFirst()
                .map(uri -> parties(uri, brand))
                .orElse(Set.of());
    }

    /** The possessing party, else the owning party, else the party at the location; several if their sites share a GLN. */
    Set<PartyId> destination(EpcisEvent event, OrganisationId brand) {
        return parties(event, "destination", brand);
    }

    /** The same among its sources. */
    Set<PartyId> source(EpcisEvent event, OrganisationId brand) {
        return parties(event, "source", brand);
    }

    private Set<PartyId> parties(EpcisEvent event, String list, OrganisationId brand) {
        return Stream.of("possessing_party", "owning_party", "location")
                .flatMap(type -> event.typed(list, type).stream())
                .map(uri -> parties(uri, brand))
                .filter(parties -> !parties.isEmpty())
                .findFirst()
                .orElse(Set.of());
    }

    PartyId ownParty(OrganisationId brand) {
        return Objects.requireNonNull(brands.get(brand)).ownParty();
    }

    private Set<PartyId> parties(String uri, OrganisationId brand) {
        if (uri.startsWith(EpcisEvent.PARTY_URN)) {
            return Set.of(new PartyId(AsciiColumn.searchValue(uri.substring(EpcisEvent.PARTY_URN.length()))));
        }
        return ownSites.containsKey(gln(uri))
                ? Set.of(ownParty(brand))
                : Objects.requireNonNull(brands.get(brand)).parties(gln(uri));
    }

    Set<OrganisationId> brands() {
        return brands.keySet();
    }

    Optional<PlaceInput> placeOfPartner(EpcisEvent event, OrganisationId brand) {
        return Stream.of("readPoint/id", "bizLocation/id")
                .flatMap(
                        field -> Objects.requireNonNull(brands.get(brand))
                                .byGln()
                                .getOrDefault(gln(event.word(field)), List.of())
                                .stream())
                .findFirst()
                .map(PlaceInput::of);
    }

    /** The first GLN among its destinations. */
    static Optional<String> customer(EpcisEvent event) {
        return event.texts("destinationList/destination").stream()
                .map(GtinGlnDirectory::gln)
                .filter(gln -> gln.matches("[0-9]{13}"))
                .findFirst();
    }
}
