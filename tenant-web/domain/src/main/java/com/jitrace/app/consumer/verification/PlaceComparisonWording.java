package com.jitrace.app.consumer.verification;

import com.ibm.icu.text.ListFormatter;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The sentences that compare the consumer's place with those of the item. They name cities and territories, and never a partner. */
public final class PlaceComparisonWording {
    public static final int DESTINATIONS_NAMED_MAX = 3;

    private final Verdict verdict;
    private final PlaceComparison comparison;
    private final Texts text;

    PlaceComparisonWording(Verdict verdict, Texts text) {
        this.verdict = verdict;
        this.comparison = verdict.comparison();
        this.text = text;
    }

    /** Whether the item has places to compare with; a part, a tester and lost goods may be anywhere. */
    public boolean isComparable() {
        return verdict.reasons().stream()
                .filter(reason -> reason.question() == Verdict.Question.PLACE)
                .anyMatch(reason -> reason.detail().equals(VerdictRules.OWNED)
                        ? verdict.sale().isPresent()
                        : !reason.detail().equals(VerdictRules.ANYWHERE));
    }

    /** Where the item was last recorded or sold, and where it was shipped for. */
    public List<String> ofItem() {
        List<String> sentences = new ArrayList<>();
        if (!comparison.lastPlace().isEmpty()) {
            sentences.add(text.say(verdict.sale().isPresent() ? "place.sold" : "place.last", lastCity()));
        }
        if (comparison.shipped()) {
            sentences.add(shipment());
        }
        return sentences;
    }

    /** One sentence on the item's place. The destination goes first if the goods have not been recorded there, or once the consumer is compared with it. */
    public String ofItemInBrief() {
        List<String> destination = comparison.destination();
        boolean arrived = comparison.consumer().isEmpty() && AreaHierarchy.overlap(destination, comparison.lastPlace());
        if (comparison.shipped() && (comparison.lastPlace().isEmpty() || !(destination.isEmpty() || arrived))) {
            return shipment();
        }
        return comparison.lastPlace().isEmpty()
                ? text.say("why.place.nothing-recorded")
                : text.say(
                        verdict.sale().isPresent() ? "place.sold" : "place.last",
                        shortName(AdministrativeDivisions.city(comparison.lastPlace())));
    }

    /** Where it was shipped for, with the nearest areas of the destination. */
    public String shipment() {
        List<String> destination = comparison.destination();
        if (destination.isEmpty()) {
            return text.say("place.shipped.unnamed");
        }
        List<String> names = destination.stream()
                .limit(DESTINATIONS_NAMED_MAX)
                .map(this::shortName)
                .toList();
        return text.say(
                names.size() < destination.size() ? "place.shipped.more" : "place.shipped",
                ListFormatter.getInstance(text.language().locale()).format(names));
    }

    /** Where the consumer is. A place that fits has no distance, which would only alarm. */
    public String ofConsumer() {
        String key = comparison.consumer().located() ? "place.located" : "place.chosen";
        String here = shortName(verdict.place());
        boolean fits = verdict.reasons().stream()
                .anyMatch(reason ->
                        reason.question() == Verdict.Question.PLACE && reason.answer() == Verdict.Answer.FITS);
        return comparison
                .distance()
                .filter(far -> !fits)
                .map(far -> text.say(key + ".away", here, far.kilometres(), shortName(far.area())))
                .orElseGet(() -> text.say(key, here));
    }

    /** What explains the answer to a place at the edge of the destination, or to one that is too wide. */
    public Optional<String> remark() {
        List<String> destination = comparison.destination();
        boolean withinTolerance = comparison.consumer().located()
                && verdict.isSaid(VerdictRules.IN_MARKET)
                && !destination.isEmpty()
                && !AreaHierarchy.overlap(destination, verdict.place());
        if (withinTolerance) {
            return Optional.of(text.say("place.tolerance"));
        } else if (verdict.isSaid(VerdictRules.OTHER_REGION) && AreaHierarchy.overlap(destination, verdict.place())) {
            return Optional.of(text.say("place.other-county"));
        }
        return Stream.of(
                        VerdictRules.NEIGHBOURING,
                        VerdictRules.TOO_WIDE,
                        VerdictRules.COUNTY_NEEDED,
                        VerdictRules.NOT_SHIPPED)
                .filter(verdict::isSaid)
                .findFirst()
                .map(detail -> text.say("why." + detail));
    }

    /** The cities among whose counties the consumer is asked to choose: their own, and those of the territory that are as near. */
    public List<String> citiesOfCountyChoice() {
        CheckLocation consumer = comparison.consumer();
        return consumer.areas()
                .filter(city -> verdict.isSaid(VerdictRules.COUNTY_NEEDED))
                .filter(city -> city.equals(consumer.area())
                        || comparison.territoryHidden()
                        || AreaHierarchy.overlap(comparison.territory(), city))
                .toList();
    }

    /** The answer to the question of the place. Its own texts say "you chose", which a position is not. */
    String why(Verdict.Reason reason) {
        boolean compared = isComparable() && !comparison.consumer().isEmpty();
        if (compared && (comparison.consumer().located() || reason.detail().equals(VerdictRules.OWNED))) {
            List<String> sentences = new ArrayList<>(ofItem());
            sentences.add(ofConsumer());
            remark().ifPresent(sentences::add);
            return String.join(text.betweenSentences(), sentences);
        } else if (reason.answer() == Verdict.Answer.DIFFERS
                && reason.argument().isEmpty()) {
            return text.say("why.place.no-market", name(verdict.place()));
        }
        return text.say(
                "why." + reason.detail(),
                name(verdict.place()),
                comparison.lastPlace().isEmpty() ? name(reason.argument()) : lastCity());
    }

    private String lastCity() {
        return name(AdministrativeDivisions.city(comparison.lastPlace()));
    }

    private String name(String area) {
        return area.isEmpty() ? "" : Regions.name(area, text.language());
    }

    private String shortName(String area) {
        return Regions.shortName(area, text.language());
    }
}
