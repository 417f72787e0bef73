package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.Authorising;
import com.jitrace.app.insight.stock.ListPage;
import com.jitrace.app.insight.stock.ListingProducts;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.web.console.insight.Phrases;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists what each partner is allowed, and revokes it. */
@Named
@RequestScoped
public class PartnerList {
    private final Authorising authorising;
    private final ListingProducts listing;
    private final Phrases phrases;
    private final Here here;
    private final Shell shell;
    private String chosen = "";
    private String typed = "";
    private @Nullable List<Row> rows;

    @Inject
    private PartnersPage partners;

    @Inject
    PartnerList(Authorising authorising, ListingProducts listing, Phrases phrases, Here here, Shell shell) {
        this.authorising = authorising;
        this.listing = listing;
        this.phrases = phrases;
        this.here = here;
        this.shell = shell;
    }

    @PostConstruct
    void begin() {
        chosen = here.text("chosen");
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

    /** Revokes the chosen authorisation after the partner's name was typed as a confirmation. */
    public @Nullable String revoke() {
        Optional<Row> row =
                revocable().stream().filter(one -> one.id().equals(chosen)).findFirst();
        if (row.isEmpty() || !row.get().to().equalsIgnoreCase(typed.trim())) {
            return shell.refuseAt("typed", shell.say("partners.not-confirmed"));
        }
        authorising.revoke(chosen);
        return shell.go("partners", "partners.revoked");
    }

    public String getChosen() {
        return chosen;
    }

    public void setChosen(@Nullable String chosen) {
        this.chosen = chosen == null ? "" : chosen;
    }

    public String getTyped() {
        return typed;
    }

    public void setTyped(@Nullable String typed) {
        this.typed = typed == null ? "" : typed;
    }
}
