package com.jitrace.app.channel.alert;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.stream.Collectors;

/** An alert in one language, for pages, mail, documents and JSON. */
public record AlertWording(Alert alert, Texts text) {
    private static final int NAMED_PLACES_MAX = 3;

    /** A few words for the kind. */
    public String title() {
        return text.say(key("title"));
    }

    /** What happened, with the figures, the partner, the places and the argument of the first reason. */
    public String sentence() {
        AlertFinding.Extent extent = alert.finding().extent();
        return text.sayCounting(
                alert.productUnit(),
                key("what"),
                extent.items(),
                extent.times(),
                partner(),
                places(),
                extent.regions().size(),
                alert.finding().reasons().stream()
                        .findFirst()
                        .map(AlertFinding.Reason::argument)
                        .orElse(""));
    }

    /** What to do first. */
    public String nextStep() {
        return alert.withholdsPartner() ? text.say("alert.withheld.next") : text.say(key("next"), partner());
    }

    public List<String> reasons() {
        return alert.finding().reasons().stream().map(this::reason).toList();
    }

    /** Its text has the argument as a number or place in {0}, and as it was typed in {1}. */
    public String reason(AlertFinding.Reason reason) {
        Object argument = reason.id().equals(AlertFinding.TERRITORY)
                ? names(alert.finding().territory())
                : argument(reason.argument());
        return text.sayCounting(alert.productUnit(), "alert.reason." + reason.id(), argument, reason.argument());
    }

    /** The product with its lot, or "". */
    public String goods() {
        String lot = alert.finding().goods().lot();
        return lot.isEmpty() ? alert.productName() : text.say("alert.lot", alert.productName(), lot);
    }

    /** The partner's name, or words for the brand itself or for a partner that is withheld. */
    public String partner() {
        if (alert.withholdsPartner()) {
            return text.say("alert.withheld.partner");
        }
        return alert.partnerName().isEmpty() ? text.say("alert.no-partner") : alert.partnerName();
    }

    /** The first places by name, or "". */
    public String places() {
        return names(alert.finding().extent().places());
    }

    private String names(List<String> all) {
        String named = all.stream()
                .limit(NAMED_PLACES_MAX)
                .map(region -> Regions.name(region, text.language()))
                .collect(Collectors.joining(text.say("alert.place-separator")));
        return all.size() > NAMED_PLACES_MAX
                ? text.say("alert.more-places", named, all.size() - NAMED_PLACES_MAX)
                : named;
    }

    public String strength() {
        return text.say("alert.strength." + alert.finding().strength());
    }

    /** The decision, or "" while the alert is open. */
    public String decision() {
        return alert.isOpen() ? "" : text.say("alert.decision." + alert.decision());
    }

    private Object argument(String argument) {
        if (argument.matches("\\d{1,18}")) {
            return Long.parseLong(argument);
        }
        return AreaHierarchy.known(argument) || AdministrativeDivisions.known(argument)
                ? Regions.name(argument, text.language())
                : argument;
    }

    private String key(String part) {
        return "alert." + alert.finding().kind() + "." + part;
    }
}
