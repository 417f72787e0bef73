package com.jitrace.app.web.console.insight;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.governance.territory.PartnerTerritory;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.GoodsSumKey;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Puts parties, places, times and authorisations into the page's language. */
@Named
@RequestScoped
public class PartyPlaceAndTimeWording {
    /** Older times are shown as a date. */
    private static final Duration RECENT = Duration.ofDays(7);

    private static final int NAMES_SHOWN_MAX = 5;
    private static final int SSCC_DIGITS = 18;
    private static final int UNIT_NAME_CHARACTERS = 5;

    private final GoodsNameQueries goodsNameQueries;
    private final Clock clock;
    private final ConsolePageContext consolePageContext;

    @Inject
    PartyPlaceAndTimeWording(GoodsNameQueries goodsNameQueries, Clock clock, ConsolePageContext consolePageContext) {
        this.goodsNameQueries = goodsNameQueries;
        this.clock = clock;
        this.consolePageContext = consolePageContext;
    }

    /** Items that are not released have no holder on the chain; they are with their brand. */
    public String party(String id) {
        return id.isEmpty()
                ? consolePageContext.organisation()
                : goodsNameQueries
                        .party(new PartyId(id))
                        .orElseGet(() -> consolePageContext.say("insight.other-partner"));
    }

    /** The names of these batches' products, by the batch. */
    public Map<String, String> products(List<String> batches) {
        return goodsNameQueries.products(batches.stream().map(BatchRef::new).toList()).entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().name()));
    }

    /** "" for "". */
    public String region(String code) {
        return Regions.name(code, consolePageContext.text().language());
    }

    /** As the public page names it; the city can be "". */
    public String place(String city, String region) {
        return Regions.withCity(city, region, consolePageContext.text().language());
    }

    /** "12 minutes ago", "2 days ago", then the date. */
    public String ago(long millis) {
        long passed = clock.millis() - millis;
        if (passed > RECENT.toMillis()) {
            return day(millis);
        }
        return Duration.ofMillis(passed).toMinutes() < 1
                ? consolePageContext.say("time.now")
                : consolePageContext.say("time.ago", span(passed));
    }

    public String span(long millis) {
        Duration span = Duration.ofMillis(millis);
        if (span.toDays() > 0) {
            return consolePageContext.say("time.days", span.toDays());
        }
        return span.toHours() > 0
                ? consolePageContext.say("time.hours", span.toHours())
                : consolePageContext.say("time.minutes", Math.max(1, span.toMinutes()));
    }

    public String day(long millis) {
        return date(localDay(millis));
    }

    /** In the organisation's time zone. */
    public LocalDate localDay(long millis) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(millis), consolePageContext.zone());
    }

    public String date(LocalDate date) {
        return DateTimeFormatter.ofLocalizedDate(FormatStyle.MEDIUM)
                .withLocale(consolePageContext.locale())
                .format(date);
    }

    /** What an authorisation allows, as a sentence. The chain has only regions, so its partner's territory gives the cities. */
    public String allowed(CertifiedAuthorisation given, List<String> products, PartnerTerritory territory) {
        return consolePageContext.say(
                "partners.sentence",
                given.acts().stream()
                        .map(act -> consolePageContext.say("may." + act))
                        .collect(Collectors.joining(consolePageContext.say("insight.comma"))),
                given.products().contains("*")
                        ? consolePageContext.say("partners.all-products")
                        : String.join("; ", products),
                given.regions().contains("*")
                        ? consolePageContext.say("partners.everywhere")
                        : consolePageContext.say(
                                "partners.in",
                                territory.under(given, clock.millis()).stream()
                                        .map(this::region)
                                        .collect(Collectors.joining("; "))),
                day(given.from()),
                day(given.until()));
    }

    /** The first names, and how many more there are. */
    public String some(List<String> all) {
        String first = all.stream().limit(NAMES_SHOWN_MAX).collect(Collectors.joining("; "));
        return all.size() > NAMES_SHOWN_MAX
                ? consolePageContext.say("insight.and-more", first, all.size() - NAMES_SHOWN_MAX)
                : first;
    }

    /** in-force, later, over or gone. */
    public String state(CertifiedAuthorisation given) {
        if (given.revoked()) {
            return "gone";
        }
        long now = clock.millis();
        return now > given.until() ? "over" : now < given.from() ? "later" : "in-force";
    }

    /** A case or pallet by the number on its label. One without a label gets a short name, to tell it from others. */
    public String unit(String ssccOrId) {
        return ssccOrId.length() > SSCC_DIGITS
                ? consolePageContext.say(
                        "units.unlabelled",
                        ssccOrId.substring(0, UNIT_NAME_CHARACTERS).toUpperCase(Locale.ROOT))
                : ssccOrId;
    }

    /** Who has the goods, and to whom they are on the way. */
    public String holders(GoodsSumKey goods) {
        return party(goods.custodian().value())
                + (goods.isOnTheWay() ? " → " + party(goods.addressee().value()) : "");
    }
}
