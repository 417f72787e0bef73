package com.jitrace.app.web.console.partner;

import com.jitrace.app.consumer.service.WorkshopAppointmentService;
import com.jitrace.app.governance.AuthorisationService;
import com.jitrace.app.governance.territory.TerritoryInput;
import com.jitrace.app.governance.tier.AuthorisationPreset;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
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
public class PartnerAuthorisationPage {
    private static final int DAYS_MAX = 3650;

    private final AuthorisationService authorisationService;
    private final ConsolePageContext consolePageContext;
    private final Clock clock;
    private final PartnerChoices choices;

    private String partner = "";
    private List<String> acts = List.of();
    private List<String> products = List.of();
    private List<String> countries = List.of();
    private String regions = "";
    private String preset = "";
    private String from = "";
    private int days = 365;
    private final WorkshopAppointmentService workshopAppointmentService;

    @Inject
    PartnerAuthorisationPage(
            AuthorisationService authorisationService,
            ConsolePageContext consolePageContext,
            Clock clock,
            PartnerChoices choices,
            WorkshopAppointmentService workshopAppointmentService) {
        this.workshopAppointmentService = workshopAppointmentService;
        this.authorisationService = authorisationService;
        this.consolePageContext = consolePageContext;
        this.clock = clock;
        this.choices = choices;
    }

    @PostConstruct
    void prefill() {
        partner = consolePageContext.parameter("partner");
    }

    public @Nullable String authorise() {
        TerritoryInput where = TerritoryInput.read("regions", String.join(";", countries) + ";" + regions);
        if (!where.faults().isEmpty()) {
            return consolePageContext.refuseAt(
                    "regions", where.faults().getFirst().in(consolePageContext.text()));
        }
        Set<String> allowed = new HashSet<>(acts);
        AuthorisationPreset.named(preset).ifPresent(chosen -> allowed.addAll(chosen.acts()));
        Optional<Long> begin = begin();
        boolean known = !choices.label(partner).isEmpty();
        boolean goods = choices.productChoices().stream()
                .map(PartnerChoices.Choice::party)
                .collect(Collectors.toSet())
                .containsAll(products);
        if (!known
                || !goods
                || allowed.isEmpty()
                || !choices.actChoices().stream()
                        .map(PartnerChoices.Choice::party)
                        .toList()
                        .containsAll(acts)
                || days < 1
                || days > DAYS_MAX
                || begin.isEmpty()) {
            return consolePageContext.refuseAt(known ? "" : "partner", consolePageContext.say("partners.incomplete"));
        }
        authorisationService.authorise(
                new PartyId(partner),
                new AuthorisationService.Scope(
                        allowed.stream()
                                .map(act -> AuthorisableAct.valueOf(act.toUpperCase(Locale.ROOT)))
                                .collect(Collectors.toSet()),
                        products.isEmpty() ? Set.of("*") : Set.copyOf(products),
                        where.areas().isEmpty() ? Set.of("*") : where.areas(),
                        begin.get(),
                        begin.get() + Duration.ofDays(days).toMillis()));
        if (preset.equals(AuthorisationPreset.WORKSHOP.name())) {
            workshopAppointmentService.appoint(new PartyId(partner));
        }
        return consolePageContext.go("partners?partner=" + partner, "partners.authorised");
    }

    private Optional<Long> begin() {
        if (from.isBlank()) {
            return Optional.of(clock.millis());
        }
        try {
            return Optional.of(LocalDate.parse(from)
                    .atStartOfDay(consolePageContext.zone())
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

    public String getPreset() {
        return preset;
    }

    public void setPreset(@Nullable String preset) {
        this.preset = preset == null ? "" : preset;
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
