package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.verification.PlaceComparisonWording;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.transport.EndedTransportQueries.LastPosition;
import com.jitrace.app.sync.readmodel.MovementOnBehalfDetector;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.publicpage.ItemPage.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Where an item came from and went: its origin, its stops and their map. */
public final class JourneySection {
    private static final Set<String> LEAVES_THE_MAKER = Set.of("release", "commission");

    private final Verdict verdict;
    private final Texts text;
    private final VerdictWording wording;
    private final Map<String, String> stepLabels;
    private final Optional<LastPosition> lastPosition;

    JourneySection(
            Verdict verdict,
            Texts text,
            VerdictWording wording,
            Map<String, String> stepLabels,
            Optional<LastPosition> lastPosition) {
        this.lastPosition = lastPosition;
        this.stepLabels = stepLabels;
        this.verdict = verdict;
        this.text = text;
        this.wording = wording;
    }

    /** An event of the journey. */
    public record Stop(String what, String when, String where, String who, String remark) {}

    /** When and where the item left its maker; empty before that. */
    public List<Fact> origin() {
        List<Fact> facts = new ArrayList<>();
        verdict.journey().stream()
                .filter(step -> LEAVES_THE_MAKER.contains(step.event().act()))
                .findFirst()
                .ifPresent(step -> {
                    facts.add(new Fact(text.say("origin.released"), wording.day(step.day())));
                    add(
                            facts,
                            "origin.place",
                            Regions.withCity(step.city(), step.event().region(), text.language()));
                    add(facts, "origin.lot", verdict.standing().lot());
                    LotDates days = verdict.label().days();
                    add(facts, "origin.made", days.made().map(wording::day).orElse(""));
                    add(
                            facts,
                            "origin.expires",
                            days.expires().map(wording::day).orElse(""));
                    add(
                            facts,
                            "origin.best-before",
                            days.bestBefore().map(wording::day).orElse(""));
                    facts.add(new Fact(text.say("origin.by"), wording.author(step)));
                });
        return facts;
    }

    private void add(List<Fact> facts, String label, String value) {
        if (!value.isEmpty()) {
            facts.add(new Fact(text.say(label), value));
        }
    }

    public List<Stop> journey() {
        List<Verdict.Step> steps = verdict.journey();
        List<Stop> stops = new ArrayList<>();
        MovementOnBehalfDetector reported = new MovementOnBehalfDetector(verdict.events());
        for (int i : shown()) {
            Verdict.Step step = steps.get(i);
            boolean forPartner = !reported.partner(i).isEmpty();
            boolean cameBack = forPartner
                    && Set.of("receive", "pack").contains(step.event().act());
            stops.add(new Stop(
                    Optional.ofNullable(stepLabels.get(step.event().doc()))
                            .map(label -> step.event().act().equals("observe")
                                    ? label
                                    : text.say("packs.labelled", wording.act(step), label))
                            .orElse(cameBack ? text.say("journey.back-at-brand") : wording.act(step)),
                    wording.day(step.day()),
                    Regions.withCity(step.city(), step.event().region(), text.language()),
                    wording.author(step),
                    remark(steps, i)
                            .or(() -> Optional.of("journey.reported").filter(key -> forPartner && !cameBack))
                            .map(text::say)
                            .orElse("")));
        }
        return stops;
    }

    /** The indices of the steps that are stops. */
    private List<Integer> shown() {
        MovementOnBehalfDetector reported = new MovementOnBehalfDetector(verdict.events());
        return IntStream.range(0, verdict.journey().size())
                .filter(at -> !reported.isMeans(at))
                .boxed()
                .toList();
    }

    /** The map, if it has points. */
    public List<JourneyMap> map() {
        return Stream.of(JourneyMap.of(
                        shown().stream().map(verdict.journey()::get).toList(), furtherPlaces()))
                .filter(map -> !map.points().isEmpty())
                .toList();
    }

    /** A line that explains a marker of the map. */
    public record Legend(JourneyMap.Kind kind, String sign, String words) {}

    public List<Legend> legend() {
        List<Legend> lines = new ArrayList<>();
        if (!verdict.comparison().destination().isEmpty()) {
            lines.add(new Legend(JourneyMap.Kind.TO, "◯", wording.places().shipment()));
        }
        lastPosition.ifPresent(last -> lines.add(new Legend(
                JourneyMap.Kind.GPS,
                "□",
                text.say(
                        "journey.gps",
                        wording.place(last.city()),
                        wording.day(TimeZones.day(last.takenAt(), AreaHierarchy.region(last.city())))))));
        if (!verdict.place().isEmpty()) {
            lines.add(new Legend(JourneyMap.Kind.YOU, "▲", wording.places().ofConsumer()));
        }
        return lines;
    }

    /** Only the nearest destination and the consumer have their names on the map, where more would cover each other. */
    private List<JourneyMap.Place> furtherPlaces() {
        List<JourneyMap.Place> places = new ArrayList<>();
        verdict.comparison().destination().stream()
                .limit(PlaceComparisonWording.DESTINATIONS_NAMED_MAX)
                .forEach(area -> places.add(new JourneyMap.Place(
                        JourneyMap.Kind.TO, area, places.isEmpty() ? Regions.shortName(area, text.language()) : "")));
        lastPosition.ifPresent(last -> places.add(new JourneyMap.Place(JourneyMap.Kind.GPS, last.city(), "")));
        if (!verdict.place().isEmpty()) {
            places.add(new JourneyMap.Place(
                    JourneyMap.Kind.YOU, verdict.place(), Regions.shortName(verdict.place(), text.language())));
        }
        return places;
    }

    /** The key of what has to be said about a step. */
    static Optional<String> remark(List<Verdict.Step> steps, int at) {
        return Verdict.Step.isTakenBack(steps, at)
                ? Optional.of("journey.taken-back")
                : Optional.of("journey.one-sided").filter(key -> isOneSided(steps, at));
    }

    /** Whether a shipment has no receipt yet, so that only one party has stated it. */
    private static boolean isOneSided(List<Verdict.Step> steps, int at) {
        return steps.get(at).event().act().equals("ship")
                && steps.stream()
                        .skip(at + 1L)
                        .noneMatch(later -> later.event().act().equals("receive"));
    }
}
