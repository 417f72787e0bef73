package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.verification.DatedJourneyStep;
import com.jitrace.app.consumer.verification.PlaceComparisonWording;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.transport.EndedTransportQueries.LastPosition;
import com.jitrace.app.sync.readmodel.MovementOnBehalfDetector;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An item's stops and their map. It is a value, so that equal sections are rendered once.
 *
 * @param verdict see {@link Verdict#journeyAlone}
 * @param stepLabels the names of business steps, by the hash of their document
 * @param drawn whether the installation may show maps
 */
public record JourneySection(
        Verdict verdict,
        Language language,
        Map<String, String> stepLabels,
        Optional<LastPosition> lastPosition,
        boolean drawn) {
    public Texts text() {
        return Texts.in(language);
    }

    /** An event of the journey. */
    public record Stop(String what, String when, String where, String who, String remark) {}

    public List<Stop> journey() {
        Texts text = text();
        VerdictWording wording = new VerdictWording(verdict, text);
        List<DatedJourneyStep> steps = verdict.journey();
        List<Stop> stops = new ArrayList<>();
        MovementOnBehalfDetector reported = new MovementOnBehalfDetector(verdict.events());
        for (int i : shown()) {
            DatedJourneyStep step = steps.get(i);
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
                    Regions.withCity(step.city(), step.event().region(), language),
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

    /** The map, if it is drawn and has points. */
    public List<JourneyMap> map() {
        return Stream.of(JourneyMap.of(
                        shown().stream().map(verdict.journey()::get).toList(), furtherPlaces()))
                .filter(map -> drawn && !map.points().isEmpty())
                .toList();
    }

    /** A line that explains a marker of the map. */
    public record Legend(JourneyMap.Kind kind, String sign, String words) {}

    public List<Legend> legend() {
        Texts text = text();
        VerdictWording wording = new VerdictWording(verdict, text);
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
                        JourneyMap.Kind.TO, area, places.isEmpty() ? Regions.shortName(area, language) : "")));
        lastPosition.ifPresent(last -> places.add(new JourneyMap.Place(JourneyMap.Kind.GPS, last.city(), "")));
        if (!verdict.place().isEmpty()) {
            places.add(new JourneyMap.Place(
                    JourneyMap.Kind.YOU, verdict.place(), Regions.shortName(verdict.place(), language)));
        }
        return places;
    }

    /** The key of what has to be said about a step. */
    static Optional<String> remark(List<DatedJourneyStep> steps, int at) {
        return DatedJourneyStep.isTakenBack(steps, at)
                ? Optional.of("journey.taken-back")
                : Optional.of("journey.one-sided").filter(key -> isOneSided(steps, at));
    }

    /** Whether a shipment has no receipt yet, so that only one party has stated it. */
    private static boolean isOneSided(List<DatedJourneyStep> steps, int at) {
        return steps.get(at).event().act().equals("ship")
                && steps.stream()
                        .skip(at + 1L)
                        .noneMatch(later -> later.event().act().equals("receive"));
    }
}
