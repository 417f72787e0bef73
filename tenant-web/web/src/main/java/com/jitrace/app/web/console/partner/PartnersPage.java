package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.Authorising;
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

    private final Authorising authorising;
    private final Shell shell;
    private final Clock clock;
    private final PartnerChoices choices;

    private String partner = "";
    private List<String> acts = List.of();
    private List<String> products = List.of();
    private List<String> countries = List.of();
    private String regions = "";
    private String from = "";
    private int days = 365;

    @Inject
    PartnersPage(Authorising authorising, Shell shell, Clock clock, PartnerChoices choices) {
        this.authorising = authorising;
        this.shell = shell;
        this.clock = clock;
        this.choices = choices;
    }

    @PostConstruct
    void prefill() {
        partner = shell.parameter("partner");
    }

    public @Nullable String authorise() {
        Optional<Set<String>> where = where();
        if (where.isEmpty()) {
            return shell.refuseAt("regions", shell.say("partners.regions-bad"));
        }
        Optional<Long> begin = begin();
        boolean known = choices.all().stream().anyMatch(choice -> choice.party().equals(partner));
        boolean goods = choices.productChoices().stream()
                .map(PartnerChoices.Choice::party)
                .collect(Collectors.toSet())
                .containsAll(products);
        if (!known
                || !goods
                || acts.isEmpty()
                || !choices.actChoices().stream()
                        .map(PartnerChoices.Choice::party)
                        .toList()
                        .containsAll(acts)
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
