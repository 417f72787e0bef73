package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.Authorising;
import com.jitrace.app.insight.stock.ListingProducts;
import com.jitrace.app.organisation.tenancy.ListPage;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.web.console.insight.Phrases;
import com.jitrace.app.web.console.layout.Here;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists what each partner is allowed. */
@Named
@RequestScoped
public class PartnerList {
    private final Authorising authorising;
    private final ListingProducts listing;
    private final Phrases phrases;
    private final Here here;
    private final PartnerChoices partners;
    private @Nullable List<Row> rows;

    @Inject
    PartnerList(Authorising authorising, ListingProducts listing, Phrases phrases, Here here, PartnerChoices partners) {
        this.authorising = authorising;
        this.listing = listing;
        this.phrases = phrases;
        this.here = here;
        this.partners = partners;
    }

    /**
     * An authorisation for the list.
     *
     * @param state in-force, later, over, gone, or nothing for a partner without any
     */
    public record Row(String id, String party, String to, String sentence, String state) {}

    public ListPage<Row> page() {
        String wanted = here.text("q").toLowerCase(Locale.ROOT);
        return ListPage.of(
                authorisations().stream()
                        .filter(row -> wanted.isEmpty()
                                || (row.to() + " " + row.sentence())
                                        .toLowerCase(Locale.ROOT)
                                        .contains(wanted))
                        .toList(),
                here.pageNumber());
    }

    private List<Row> authorisations() {
        if (rows == null) {
            List<CertifiedAuthorisation> given = authorising.all();
            Map<String, String> goods = listing.names(given.stream()
                    .flatMap(auth -> auth.products().stream())
                    .distinct()
                    .toList());
            Set<String> authorised =
                    given.stream().map(CertifiedAuthorisation::toParty).collect(Collectors.toSet());
            rows = Stream.concat(
                            given.stream().map(auth -> row(auth, goods)),
                            partners.all().stream()
                                    .filter(one -> !authorised.contains(one.party()))
                                    .map(one -> new Row("", one.party(), one.name(), "", "nothing")))
                    .sorted(Comparator.comparing(Row::to))
                    .toList();
        }
        return rows;
    }

    /** Authorisations that can be revoked. */
    public List<Row> revocable() {
        return authorisations().stream()
                .filter(row -> row.state().equals("in-force") || row.state().equals("later"))
                .toList();
    }

    private Row row(CertifiedAuthorisation auth, Map<String, String> goods) {
        return new Row(
                auth.id(),
                auth.toParty(),
                phrases.party(auth.toParty()),
                phrases.allowed(
                        auth,
                        auth.products().stream()
                                .map(id -> goods.getOrDefault(id, id))
                                .toList()),
                phrases.state(auth));
    }
}
