package com.jitrace.app.web.console.partner;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.governance.Authorising;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.partner.Partner;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.web.console.insight.ProductList;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.chain.entry.Act;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Authorises one of the brand's partners. */
@Named
@RequestScoped
public class PartnersPage {
    private static final int DAYS_MAX = 3650;
    private static final List<String> ACTS =
            List.of("receive", "ship", "sell", "return", "commission", "pack", "unpack", "observe", "authorise");

    private final Partners partners;
    private final Authorising authorising;
    private final ProductList catalogue;
    private final CurrentUser user;
    private final Shell shell;

    @Inject
    private Clock clock;

    private String partner = "";
    private List<String> acts = List.of();
    private List<String> products = List.of();
    private List<String> countries = List.of();
    private String regions = "";
    private String from = "";
    private int days = 365;
    private @Nullable List<Choice> all;

    @Inject
    @SuppressWarnings("NullAway.Init")
    PartnersPage(Partners partners, Authorising authorising, ProductList catalogue, CurrentUser user, Shell shell) {
        this.partners = partners;
        this.authorising = authorising;
        this.catalogue = catalogue;
        this.user = user;
        this.shell = shell;
    }

    public record Choice(String party, String name) {}

    @PostConstruct
    void prefill() {
        partner = shell.parameter("partner");
    }

    public List<Choice> all() {
        if (all == null) {
            all = partners.all(user.required().organisation()).stream()
                    .map((Partner found) -> new Choice(found.partyId(), found.name()))
                    .toList();
        }
        return all;
    }

    public List<Choice> actChoices() {
        return ACTS.stream()
                .map(act -> new Choice(act, shell.say("may." + act)))
                .toList();
    }

    public List<Choice> productChoices() {
        return catalogue.names().stream()
                .map(product -> new Choice(product.id(), product.name()))
                .toList();
    }

    public List<Choice> countryChoices() {
        return Arrays.stream(Locale.getISOCountries())
                .map(code ->
                        new Choice(code, Regions.countryName(code, shell.text().language())))
                .sorted(java.util.Comparator.comparing(
                        Choice::name, java.text.Collator.getInstance(shell.locale())::compare))
                .toList();
    }

    public @Nullable String authorise() {
        Optional<Set<String>> where = where();
        if (where.isEmpty()) {
            return shell.refuseAt("regions", shell.say("partners.regions-bad"));
        }
        Optional<Long> begin = begin();
        boolean known = all().stream().anyMatch(choice -> choice.party().equals(partner));
        boolean goods = productChoices().stream()
                .map(Choice::party)
                .collect(Collectors.toSet())
                .containsAll(products);
        if (!known
                || !goods
                || acts.isEmpty()
                || !actChoices().stream().map(Choice::party).toList().containsAll(acts)
                || days < 1
                || days > DAYS_MAX
                || begin.isEmpty()) {
            return shell.refuseAt(known ? "" : "partner", shell.say("partners.incomplete"));
        }
        authorising.authorise(
                partner,
                new Authorising.Scope(
                        acts.stream()
                                .map(act -> Act.valueOf(act.toUpperCase(Locale.ROOT)))
                                .collect(Collectors.toSet()),
                        products.isEmpty() ? Set.of("*") : Set.copyOf(products),
                        where.get(),
                        begin.get(),
                        begin.get() + Duration.ofDays(days).toMillis()));
        return shell.go("partners", "partners.authorised");
    }

    /** The chosen countries and typed regions; "*" when there are none. */
    private Optional<Set<String>> where() {
        Set<String> codes = new HashSet<>(countries);
        Arrays.stream(regions.trim().toUpperCase(Locale.ROOT).split("[\\s,;]+"))
                .filter(code -> !code.isEmpty())
                .forEach(codes::add);
        boolean readable = codes.stream().allMatch(code -> code.matches("\\*|[A-Z]{2}(-[A-Z0-9]{1,3})?"));
        if (!readable || codes.contains("*") && codes.size() > 1) {
            return Optional.empty();
        }
        return Optional.of(codes.isEmpty() ? Set.of("*") : codes);
    }

    private Optional<Long> begin() {
        if (from.isBlank()) {
            return Optional.of(clock.millis());
        }
        try {
            return Optional.of(LocalDate.parse(from)
                    .atStartOfDay(ZoneOffset.UTC)
                    .toInstant()
                    .toEpochMilli());
        } catch (DateTimeParseException unreadable) {
            return Optional.empty();
        }
    }

    public String getPartner() {
        return partner;
    }

    public void setPartner(@Nullable String partner) {
        this.partner = partner == null ? "" : partner;
    }

    public List<String> getActs() {
        return acts;
    }

    public void setActs(List<String> acts) {
        this.acts = List.copyOf(acts);
    }

    public List<String> getProducts() {
        return products;
    }

    public void setProducts(List<String> products) {
        this.products = List.copyOf(products);
    }

    public List<String> getCountries() {
        return countries;
    }

    public void setCountries(List<String> countries) {
        this.countries = List.copyOf(countries);
    }

    public String getRegions() {
        return regions;
    }

    public void setRegions(@Nullable String regions) {
        this.regions = regions == null ? "" : regions;
    }

    public String getFrom() {
        return from;
    }

    public void setFrom(@Nullable String from) {
        this.from = from == null ? "" : from;
    }

    public int getDays() {
        return days;
    }

    public void setDays(int days) {
        this.days = days;
    }
}
