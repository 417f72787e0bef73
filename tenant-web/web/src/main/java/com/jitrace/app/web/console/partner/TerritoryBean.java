package com.jitrace.app.web.console.partner;

import com.jitrace.app.geo.AreaListInput;
import com.jitrace.app.governance.territory.PartnerTerritory;
import com.jitrace.app.governance.territory.TerritoryPeriod;
import com.jitrace.app.governance.territory.TerritoryService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.insight.PartyPlaceAndTimeWording;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows a partner's territories with their days, and moves the territory of the partner in the address. */
@Named
@RequestScoped
public class TerritoryBean {
    /** @param state in-force, later or over */
    public record Row(String places, String days, String state) {}

    private final TerritoryService territories;
    private final PartyPlaceAndTimeWording partyPlaceAndTimeWording;
    private final SaveResultMessages saveResultMessages;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private final Clock clock;
    private final Map<String, PartnerTerritory> byParty = new HashMap<>();
    private String places = "";
    private String from = "";

    @Inject
    TerritoryBean(
            TerritoryService territories,
            PartyPlaceAndTimeWording partyPlaceAndTimeWording,
            SaveResultMessages saveResultMessages,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext,
            Clock clock) {
        this.territories = territories;
        this.partyPlaceAndTimeWording = partyPlaceAndTimeWording;
        this.saveResultMessages = saveResultMessages;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
        this.clock = clock;
    }

    /** The latest first. */
    public List<Row> of(String party) {
        return territory(party).periods().stream().map(this::row).distinct().toList();
    }

    public PartnerTerritory territory(String party) {
        return byParty.computeIfAbsent(
                party,
                first -> new PartnerTerritory(
                        territories.periods(new PartyId(party)).orElse(List.of())));
    }

    private Row row(TerritoryPeriod period) {
        long now = clock.millis();
        return new Row(
                period.areas().contains("*")
                        ? consolePageContext.say("territory.everywhere")
                        : AreaListInput.write(
                                period.areas().stream().sorted().toList(),
                                consolePageContext.text().language()),
                consolePageContext.say(
                        "territory.days",
                        partyPlaceAndTimeWording.day(period.from()),
                        partyPlaceAndTimeWording.day(period.until())),
                period.isInForce(now) ? "in-force" : period.lasts(now) ? "later" : "over");
    }

    public @Nullable String move() {
        Optional<Long> begin;
        try {
            begin = Optional.of(from.strip())
                    .filter(day -> !day.isEmpty())
                    .map(day -> LocalDate.parse(day)
                            .atStartOfDay(consolePageContext.zone())
                            .toInstant()
                            .toEpochMilli());
        } catch (DateTimeParseException unreadable) {
            return consolePageContext.refuseAt("from", consolePageContext.say("territory.day-bad"));
        }
        PartyId party = new PartyId(pageAddress.text("partner"));
        return switch (territories.move(party, places, begin)) {
            case TerritoryService.Moved moved -> consolePageContext.go("partners?partner=" + party, "territory.moved");
            case TerritoryService.NotMoved not -> saveResultMessages.refuse(not.faults());
            case TerritoryService.UnknownPartner unknown ->
                consolePageContext.refuse(consolePageContext.say("tiers.unknown"));
        };
    }

    public String getPlaces() {
        return places;
    }

    public void setPlaces(@Nullable String places) {
        this.places = places == null ? "" : places;
    }

    public String getFrom() {
        return from;
    }

    public void setFrom(@Nullable String from) {
        this.from = from == null ? "" : from;
    }
}
