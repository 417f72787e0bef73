package com.jitrace.app.web.console.trace;

import com.jitrace.app.extension.LabelledValue;
import com.jitrace.app.extension.PackStepService;
import com.jitrace.app.geo.ImplausibleTravel;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.supply.source.PartSource;
import com.jitrace.app.supply.trace.JourneyStepObservationService;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.MovementOnBehalfDetector;
import com.jitrace.app.sync.readmodel.UnitHistoryStep;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.insight.DisplayNameLookup;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Words the visible journey of an item, with a remark at each event that is implausible after the previous one. */
@Named
@RequestScoped
public class ItemJourneyView {
    private static final String OBSERVE = "observe";

    private final DisplayNameLookup displayNameLookup;
    private final JourneyStepObservationService journeyStepObservationService;
    private final PackStepService packStepService;
    private final PartSourceView sources;
    private final ConsolePageContext consolePageContext;

    @Inject
    ItemJourneyView(
            DisplayNameLookup displayNameLookup,
            JourneyStepObservationService journeyStepObservationService,
            PackStepService packStepService,
            PartSourceView sources,
            ConsolePageContext consolePageContext) {
        this.sources = sources;
        this.packStepService = packStepService;
        this.displayNameLookup = displayNameLookup;
        this.journeyStepObservationService = journeyStepObservationService;
        this.consolePageContext = consolePageContext;
    }

    /** What happened, with the values of industry packs. */
    String what(List<ItemJourneyStep> way, int index) {
        Language language = consolePageContext.text().language();
        Optional<PackStepService.StoredStep> stored = packStepService.stored(way.get(index), language);
        return stored.flatMap(PackStepService.StoredStep::label)
                        .map(label -> label.in(language))
                        .or(() -> ofSupplier(way, index))
                        .orElseGet(() -> movement(way, index))
                + stored.stream()
                        .flatMap(step -> step.values().stream())
                        .map(one -> " · " + consolePageContext.say("packs.labelled", one.label(), one.value()))
                        .collect(Collectors.joining());
    }

    /** The labels and hashes of a step's files. */
    List<LabelledValue> files(ItemJourneyStep step) {
        return packStepService
                .stored(step, consolePageContext.text().language())
                .map(PackStepService.StoredStep::files)
                .orElse(List.of());
    }

    /** For a step whose signer has not made the part: a stand-in's registration, or what a customer has entered for its supplier. */
    private Optional<String> ofSupplier(List<ItemJourneyStep> way, int index) {
        ItemJourneyStep step = way.get(index);
        boolean registers = step.act().equals("commission");
        boolean announces = step.isToItself()
                && index > 0
                && (way.get(index - 1).act().equals("commission")
                        || !step.prior().addressee().isEmpty());
        return (registers || announces ? sources.find(step.ref().value(), step.first()) : Optional.<PartSource>empty())
                .filter(part -> part.entered().isPresent()
                        || (registers && !part.maker().equals(part.supplier())))
                .map(part ->
                        consolePageContext.say(registers ? "way.registered-for" : "way.announced-for", part.maker()));
    }

    /** The chain has parts that stay at a gate as a shipment to oneself, and a refusal as a receipt and a shipment back. */
    private String movement(List<ItemJourneyStep> way, int index) {
        ItemJourneyStep step = way.get(index);
        PartyId partner = new MovementOnBehalfDetector(way).partner(index);
        if (!partner.isEmpty() && !step.act().equals("pack") && step.sender().equals(step.author())) {
            return consolePageContext.say("way.for-partner." + step.act(), displayNameLookup.party(partner));
        }
        if (step.isToItself() && !step.prior().addressee().isEmpty()) {
            return consolePageContext.say(
                    "way.reclaimed", displayNameLookup.party(step.prior().addressee()));
        }
        if (step.isToItself()) {
            return consolePageContext.say(
                    way.subList(0, index).stream().anyMatch(step::followsReceipt)
                            ? "way.kept-at-gate"
                            : "way.transferred");
        }
        if (!step.sender().equals(step.author())) {
            return consolePageContext.say("way.reclaimed", displayNameLookup.party(step.sender()));
        }
        if (index + 1 < way.size() && way.get(index + 1).refuses(step)) {
            return consolePageContext.say("way.not-let-in");
        }
        if (isReturn(way, index)) {
            return consolePageContext.say("way.sent-back");
        }
        String what = act(step.act(), step.leafIndex());
        return step.act().equals(OBSERVE) && !step.viaUnit().isEmpty()
                ? consolePageContext.say("way.of-unit", what)
                : what;
    }

    /** Whether the step ships the item to the party from which it came. */
    private static boolean isReturn(List<ItemJourneyStep> way, int index) {
        ItemJourneyStep step = way.get(index);
        return step.act().equals("ship")
                && way.subList(0, index).reversed().stream()
                        .filter(before -> before.act().equals("ship") && !before.isToItself())
                        .findFirst()
                        .filter(before -> before.author().equals(step.toParty())
                                && before.toParty().equals(step.author()))
                        .isPresent();
    }

    String what(UnitHistoryStep step) {
        return act(step.act(), step.leafIndex());
    }

    /** Other programs can write kinds of observations for which there are no words here. */
    public String act(String act, long leaf) {
        Optional<String> kind = act.equals(OBSERVE) ? journeyStepObservationService.read(leaf) : Optional.empty();
        return kind.map(code -> consolePageContext.text().has("observed." + code)
                        ? consolePageContext.say("observed." + code)
                        : consolePageContext.say("way.observed", code))
                .orElseGet(() -> consolePageContext.say("act." + act));
    }

    /**
     * The remarks.
     *
     * @return a sentence by the index of its event in the journey, from 0
     */
    Map<Integer, String> jumps(List<ItemJourneyStep> way) {
        Map<Integer, String> said = new HashMap<>();
        ImplausibleTravel.in(way.stream()
                        .map(event -> new ImplausibleTravel.Step(event.region(), event.happenedAt()))
                        .toList())
                .forEach(jump -> said.put(
                        jump.to(),
                        consolePageContext.say(
                                "way.jump",
                                displayNameLookup.place(way.get(jump.from()).region()),
                                jump.kilometres(),
                                jump.minutes())));
        return said;
    }
}
