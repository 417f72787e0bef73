package com.jitrace.app.goods.movement;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.movement.step.StepAction;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.chain.entry.AuthorisedAct;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the rules of one stage are told of a step beside its goods. Steps with equal questions are asked about together. */
record MovementRuleInput(
        StepAction action,
        Optional<PlaceInput> where,
        Optional<LocalDate> day,
        Map<String, String> values,
        Set<String> products) {

    private static final StepAction ANY_PACKING = StepAction.Pack.into("");
    private static final StepAction ANY_UNPACKING = new StepAction.Unpack("");

    static MovementRuleInput of(PlannedStep one, MovementRule.Stage stage) {
        boolean forPacks = stage == MovementRule.Stage.PACKS;
        // the city tells the province, which an authorisation may name
        boolean withCity = forPacks || stage == MovementRule.Stage.AUTHORISATION;
        Optional<PlaceInput> where = one.step.where();
        return new MovementRuleInput(
                switch (one.action()) {
                    case StepAction.Ship ship -> new StepAction.Ship(ship.to(), DespatchAdvice.NONE);
                    case StepAction.Pack pack -> ANY_PACKING;
                    case StepAction.Unpack unpack -> ANY_UNPACKING;
                    case StepAction other -> other;
                },
                withCity ? where : where.map(place -> new PlaceInput(place.region(), "")),
                where.filter(place -> one.step.act() == AuthorisedAct.SELL)
                        .map(place -> one.earlierDay.orElse(TimeZones.day(one.at, place.region()))),
                forPacks ? one.step.values() : Map.of(),
                // equal values can pass for one product and fail for another
                forPacks
                                && (one.action() instanceof StepAction.PackStep
                                        || !one.step.values().isEmpty())
                        ? one.products()
                        : Set.of());
    }

    /** One movement; for a transfer one for each brand, because the addressee is the organisation's party there. */
    List<Movement> about(List<PlannedStep> steps, AcceptedItemSteps earlier) {
        List<SelectionBrandShare> shares = new ArrayList<>(SelectionBrandShare.joined(steps.stream()
                .flatMap(one -> one.goods.stream())
                .filter(share -> share.unit().isEmpty())
                .toList()));
        // each unit has an entry of its own, which needs an authorisation only for its products
        IndependentStepGroup.grouped(
                        steps.stream().flatMap(one -> one.contents.stream()).toList(), SelectionBrandShare::products)
                .values()
                .forEach(some -> shares.addAll(SelectionBrandShare.joined(some)));
        StepAction.Release release =
                action instanceof StepAction.Release stated ? stated : StepAction.Release.of("", LotDates.NONE);
        StepInput input = new StepInput(
                action instanceof StepAction.PackStep step ? step.name() : "",
                release.lot().orElse(""),
                release.days(),
                values,
                scanned(steps),
                earlier);
        return IndependentStepGroup.grouped(shares, this::addressee).entrySet().stream()
                .map(to -> new Movement(
                        Movement.Procedure.PLAIN, action.act(), where, to.getValue(), to.getKey(), day, input))
                .toList();
    }

    private String addressee(SelectionBrandShare share) {
        return switch (action) {
            case StepAction.Ship ship -> ship.to();
            case StepAction.Transfer transfer -> share.party().id();
            default -> "";
        };
    }

    /** It matters only for the acts that need no custody. */
    private ItemSet scanned(List<PlannedStep> steps) {
        return Set.of(AuthorisedAct.RETURN, AuthorisedAct.OBSERVE, AuthorisedAct.RELEASE)
                        .contains(action.act())
                ? SelectionBrandShare.looseItemsOf(steps.stream()
                        .filter(one -> one.step.goods().isScanned())
                        .flatMap(one -> one.namedItems.stream())
                        .toList())
                : ItemSet.NONE;
    }
}
