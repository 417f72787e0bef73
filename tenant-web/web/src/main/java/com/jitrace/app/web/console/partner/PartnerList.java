package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.AuthorisationService;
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
    private final ProductListQueries productListQueries;
    private final PartyPlaceAndTimeWording partyPlaceAndTimeWording;
    private final Map<String, List<Row>> byParty = new HashMap<>();

    @Inject
    PartnerList(
            AuthorisationService authorisationService,
            ProductListQueries productListQueries,
            PartyPlaceAndTimeWording partyPlaceAndTimeWording) {
        this.authorisationService = authorisationService;
        this.productListQueries = productListQueries;
        this.partyPlaceAndTimeWording = partyPlaceAndTimeWording;
    }

    /**
     * An authorisation for the list.
     *
     * @param state in-force, later, over or gone
     */
    public record Row(String id, String party, String to, String sentence, String state) {}

    public List<Row> of(String party) {
        return byParty.computeIfAbsent(
                party, first -> rows(party.isEmpty() ? authorisationService.all() : authorisationService.of(party)));
    }

    private List<Row> rows(List<CertifiedAuthorisation> given) {
        Map<String, String> goods = productListQueries.names(given.stream()
                .flatMap(auth -> auth.products().stream())
                .distinct()
                .toList());
        return given.stream()
                .sorted(Comparator.comparingLong(CertifiedAuthorisation::from)
                        .thenComparing(CertifiedAuthorisation::id))
                .map(auth -> row(auth, goods))
                .sorted(Comparator.comparing(Row::to))
                .toList();
    }

    /** The authorisations of a partner that can be revoked; those of all for "". */
    public List<Row> revocable(String party) {
        return of(party).stream()
                .filter(row -> row.state().equals("in-force") || row.state().equals("later"))
                .toList();
    }

    private Row row(CertifiedAuthorisation auth, Map<String, String> goods) {
        return new Row(
                auth.id(),
                auth.toParty(),
                partyPlaceAndTimeWording.party(auth.toParty()),
                partyPlaceAndTimeWording.allowed(
                        auth,
                        auth.products().stream()
                                .map(id -> goods.getOrDefault(id, id))
                                .toList()),
                partyPlaceAndTimeWording.state(auth));
    }
}
