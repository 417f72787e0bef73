package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.site.SiteRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.text.SpellingNormaliser;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the partners to which an organisation can ship, by their names, numbers or GLNs. */
@ApplicationScoped
class ShipmentAddresseeFinder {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final PartnerLookup partnerLookup;
    private final SelectionResolver resolver;
    private final SiteRepository siteRepository;

    @Inject
    ShipmentAddresseeFinder(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PartnerLookup partnerLookup,
            SelectionResolver resolver,
            SiteRepository siteRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.partnerLookup = partnerLookup;
        this.resolver = resolver;
        this.siteRepository = siteRepository;
    }

    /** For one file. A partner has another party for each brand, so the goods decide which one a name means. */
    MovementImportCheck.PartnerTable of(OrganisationId self) {
        Map<OrganisationId, Map<String, Set<PartyId>>> byBrand = new HashMap<>();
        Optional<OrganisationId> onlyBrand = onlyBrand(self);
        return (goods, name) -> brand(self, goods, onlyBrand)
                .map(brand -> byBrand.computeIfAbsent(brand, one -> parties(self, one)))
                .map(known -> Stream.of(SpellingNormaliser.fold(name), numberKey(name))
                        .filter(key -> !key.isEmpty())
                        .flatMap(key -> known.getOrDefault(key, Set.of()).stream())
                        .collect(Collectors.toSet()))
                .filter(parties -> parties.size() == 1)
                .map(parties -> parties.iterator().next());
    }

    /** Differs from each folded name. */
    private static String numberKey(String number) {
        return number.isBlank() ? "" : "#" + PartnerDirectory.numberKey(number);
    }

    /** Gives their names by party, and the id of any other party. */
    UnaryOperator<String> names(OrganisationId self) {
        Map<String, String> names = new HashMap<>();
        return party -> {
            if (names.isEmpty()) {
                organisationDirectory
                        .parties(self, PartyScope.NOT_DECLINED)
                        .forEach(own -> partnerLookup
                                .receivers(self, own.tenant())
                                .forEach(one -> names.put(one.party().value(), one.name())));
            }
            return names.computeIfAbsent(party, unknown -> unknown);
        };
    }

    /** Empty if the organisation works for several. */
    private Optional<OrganisationId> onlyBrand(OrganisationId self) {
        List<OrganisationId> brands = organisationDirectory.parties(self, PartyScope.NOT_DECLINED).stream()
                .map(own -> own.tenant())
                .distinct()
                .toList();
        return brands.stream().findFirst().filter(first -> brands.size() == 1);
    }

    /** Looking into a case takes several queries. */
    private Optional<OrganisationId> brand(
            OrganisationId self, GoodsSelection.Found goods, Optional<OrganisationId> onlyBrand) {
        return goods.items().stream()
                .findFirst()
                .map(IssuedItem::brand)
                .or(() -> onlyBrand)
                .or(() -> resolver
                        .resolve(self, new GoodsSelection.OfUnit(goods.units().getFirst()))
                        .shares()
                        .stream()
                        .findFirst()
                        .map(share -> share.party().tenant()));
    }

    /** Only sites that the brand has listed count, because a partner could give its own shop a rival's GLN. */
    private Map<String, Set<PartyId>> parties(OrganisationId self, OrganisationId brand) {
        List<PartnerLookup.Addressee> receivers = partnerLookup.receivers(self, brand);
        Set<PartyId> parties =
                receivers.stream().map(PartnerLookup.Addressee::party).collect(Collectors.toSet());

        return Stream.concat(
                        receivers.stream()
                                .flatMap(one -> Stream.of(SpellingNormaliser.fold(one.name()), numberKey(one.number()))
                                        .map(key -> Map.entry(key, one.party()))),
                        databases.readOnly(brand, siteRepository::ofPartnersWithGln).stream()
                                .filter(site -> parties.contains(site.party()))
                                .map(site -> Map.entry(site.gln(), site.party())))
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toSet())));
    }
}
