package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.AuthorisationService;
import com.jitrace.app.governance.territory.PartnerTerritory;
import com.jitrace.app.governance.territory.TerritoryService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.stock.ProductListQueries;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.web.console.insight.PartyPlaceAndTimeWording;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lists what each partner is allowed. */
@Named
@RequestScoped
public class PartnerList {
    private final AuthorisationService authorisationService;
    private final TerritoryService territoryService;
    private final ProductListQueries productListQueries;
    private final PartyPlaceAndTimeWording partyPlaceAndTimeWording;
    private final Map<String, List<Row>> byParty = new HashMap<>();

    @Inject
    PartnerList(
            AuthorisationService authorisationService,
            TerritoryService territoryService,
            ProductListQueries productListQueries,
            PartyPlaceAndTimeWording partyPlaceAndTimeWording) {
        this.authorisationService = authorisationService;
        this.territoryService = territoryService;
        this.productListQueries = productListQueries;
        this.partyPlaceAndTimeWording = partyPlaceAndTimeWording;
    }

    /**
     * An authorisation for the list.
     *
     * @param state in-force, later, over or gone
     */
    public record Row(String id, PartyId party, String to, String sentence, String state) {}

    public List<Row> of(String party) {
        return byParty.computeIfAbsent(
                party,
                first -> party.isEmpty()
                        ? rows(authorisationService.all(), territoryService.all())
                        : rows(
                                authorisationService.of(new PartyId(party)),
                                Map.of(
                                        new PartyId(party),
                                        new PartnerTerritory(territoryService
                                                .periods(new PartyId(party))
                                                .orElse(List.of())))));
    }

    private List<Row> rows(List<CertifiedAuthorisation> given, Map<PartyId, PartnerTerritory> territories) {
        Map<String, String> goods = productListQueries.names(given.stream()
                .flatMap(auth -> auth.products().stream())
                .distinct()
                .map(ProductId::new)
                .toList());
        return given.stream()
                .sorted(Comparator.comparingLong(CertifiedAuthorisation::from)
                        .thenComparing(CertifiedAuthorisation::id))
                .map(auth -> row(auth, goods, territories.getOrDefault(auth.toParty(), PartnerTerritory.NONE)))
                .sorted(Comparator.comparing(Row::to))
                .toList();
    }

    /** The authorisations of a partner that can be revoked; those of all for "". */
    public List<Row> revocable(String party) {
        return of(party).stream()
                .filter(row -> row.state().equals("in-force") || row.state().equals("later"))
                .toList();
    }

    private Row row(CertifiedAuthorisation auth, Map<String, String> goods, PartnerTerritory territory) {
        return new Row(
                auth.id(),
                auth.toParty(),
                partyPlaceAndTimeWording.party(auth.toParty().value()),
                partyPlaceAndTimeWording.allowed(
                        auth,
                        auth.products().stream()
                                .map(id -> goods.getOrDefault(id, id))
                                .toList(),
                        territory),
                partyPlaceAndTimeWording.state(auth));
    }
}
