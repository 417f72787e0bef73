package com.jitrace.app.web.console.partner;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.governance.tier.AuthorisationPreset;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.web.console.input.ChoiceSource;
import com.jitrace.app.web.console.insight.ProductList;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the form for an authorisation offers: partners, acts, products and countries. */
@Named
@RequestScoped
public class PartnerChoices {
    private static final List<String> ACTS = List.of(
            "receive",
            "ship",
            "sell",
            "return",
            "release",
            "commission",
            "assemble",
            "disassemble",
            "pack",
            "unpack",
            "correct",
            "observe",
            "authorise");

    private final PartnerLookup partnerLookup;
    private final ProductList catalogue;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;
    private @Nullable PartnerDirectory directory;

    @Inject
    PartnerChoices(
            PartnerLookup partnerLookup,
            ProductList catalogue,
            CurrentUser user,
            ConsolePageContext consolePageContext) {
        this.partnerLookup = partnerLookup;
        this.catalogue = catalogue;
        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    public record Choice(String party, String name) {}

    private PartnerDirectory directory() {
        if (directory == null) {
            directory = partnerLookup.directory(user.required().organisation());
        }
        return directory;
    }

    public int count() {
        return directory().all().size();
    }

    /** Forms that list so many partners are made only when they are opened. */
    public boolean isMany() {
        return count() > ListQuery.PAGE_ROWS_MAX;
    }

    public List<Choice> all() {
        return directory().all().stream()
                .map(entry ->
                        new Choice(entry.party().value(), entry.asAddressee().label()))
                .toList();
    }

    /** The brand's partners, found by name or number. */
    public ChoiceSource source() {
        return (typed, countMax) -> ChoiceSource.labels(
                directory().search(typed).limit(countMax),
                entry -> entry.party().value(),
                entry -> entry.asAddressee().label());
    }

    /** A partner's name, with its number; "" for others. */
    public String label(String party) {
        return directory()
                .find(new PartyId(party))
                .map(entry -> entry.asAddressee().label())
                .orElse("");
    }

    public List<Choice> presets() {
        return Stream.of(AuthorisationPreset.values())
                .map(one -> new Choice(one.toString(), consolePageContext.say("tiers.kind." + one)))
                .toList();
    }

    public List<Choice> actChoices() {
        return ACTS.stream()
                .map(act -> new Choice(act, consolePageContext.say("may." + act)))
                .toList();
    }

    public List<Choice> productChoices() {
        return catalogue.names().stream()
                .map(product -> new Choice(product.id(), product.name()))
                .toList();
    }

    public List<Choice> countryChoices() {
        return Arrays.stream(Locale.getISOCountries())
                .map(code -> new Choice(
                        code,
                        Regions.countryName(code, consolePageContext.text().language())))
                .sorted(java.util.Comparator.comparing(
                        Choice::name, java.text.Collator.getInstance(consolePageContext.locale())::compare))
                .toList();
    }
}
