package com.jitrace.app.exchange.route.intake;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.site.SiteFinder;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.SpellingNormaliser;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the partner that another system's customer is, by GLN, name or number, or by the route's list of customer numbers. */
@ApplicationScoped
class DeliveryCustomerFinder {
    private final PartnerLookup partnerLookup;
    private final SiteFinder siteFinder;
    private final CurrentUser user;

    @Inject
    DeliveryCustomerFinder(PartnerLookup partnerLookup, SiteFinder siteFinder, CurrentUser user) {
        this.partnerLookup = partnerLookup;
        this.siteFinder = siteFinder;
        this.user = user;
    }

    /** The partner's party for this brand's goods: the one in the route's list, or else the only one that the names mean. */
    Optional<PartyId> party(IntegrationRoute route, List<String> names, OrganisationId brand) {
        List<PartnerLookup.Addressee> receivers =
                partnerLookup.receivers(user.required().organisation(), brand);
        List<String> given = names.stream().filter(name -> !name.isBlank()).toList();
        List<String> listed = given.stream()
                .flatMap(name -> Stream.of(route.translate("partners", name)).filter(other -> !other.equals(name)))
                .toList();
        List<PartyId> meant = (listed.isEmpty() ? given : listed)
                .stream()
                        .map(name -> called(name, receivers, brand))
                        .filter(found -> found.size() == 1)
                        .map(List::getFirst)
                        .distinct()
                        .toList();
        return meant.size() == 1 ? Optional.of(meant.getFirst()) : Optional.empty();
    }

    private List<PartyId> called(String name, List<PartnerLookup.Addressee> receivers, OrganisationId brand) {
        String party = name.matches("[0-9]{13}")
                ? siteFinder.partnerAt(brand, name).map(PartyId::value).orElse(name)
                : name;
        String folded = SpellingNormaliser.fold(name);
        String number = PartnerDirectory.numberKey(name);
        return receivers.stream()
                .filter(receiver -> receiver.party().value().equals(party)
                        || PartnerDirectory.numberKey(receiver.number()).equals(number)
                        || SpellingNormaliser.fold(receiver.name()).equals(folded))
                .map(PartnerLookup.Addressee::party)
                .toList();
    }
}
