package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.Spelling;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the partners to which an organisation can ship by their names. */
@ApplicationScoped
class AddresseeNames {
    private final Partners partners;
    private final SelectionResolver resolver;

    @Inject
    AddresseeNames(Partners partners, SelectionResolver resolver) {
        this.partners = partners;
        this.resolver = resolver;
    }

    /** For one file. A partner has another party for each brand, so the goods decide which one a name means. */
    ImportCheck.PartnerTable of(OrganisationId self) {
        Map<OrganisationId, Map<String, List<String>>> byBrand = new HashMap<>();
        return (goods, name) -> brand(self, goods)
                .map(brand -> byBrand.computeIfAbsent(brand, one -> parties(self, one))
                        .getOrDefault(Spelling.fold(name), List.of()))
                .filter(parties -> parties.size() == 1)
                .map(List::getFirst);
    }

    private Optional<OrganisationId> brand(OrganisationId self, Selection.Found goods) {
        return goods.items().stream()
                .findFirst()
                .map(IssuedItem::brand)
                .or(() -> resolver.resolve(self, goods).shares().stream()
                        .findFirst()
                        .map(share -> share.party().tenant()));
    }

    private Map<String, List<String>> parties(OrganisationId self, OrganisationId brand) {
        return partners.receivers(self, brand).stream()
                .collect(Collectors.groupingBy(
                        one -> Spelling.fold(one.name()),
                        Collectors.mapping(Partners.Addressee::party, Collectors.toList())));
    }
}
