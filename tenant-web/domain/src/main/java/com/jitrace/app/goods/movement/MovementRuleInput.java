package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.chain.entry.AuthorisableAct;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the rules of one stage are told of a step beside its goods. Steps with equal questions are asked about together. */
record MovementRuleInput(
        MovementAction action,
        Optional<PlaceInput> where,
        Optional<LocalDate> day,
        boolean alreadyHappened,
        Map<String, String> values,
        Set<ProductId> products) {

    private static final MovementAction ANY_PACKING = MovementAction.Pack.into("");
    private static final MovementAction ANY_UNPACKING = new MovementAction.Unpack("");

    static MovementRuleInput of(PlannedStep one, MovementRule.Stage stage) {
        boolean forPacks = stage == MovementRule.Stage.PACKS;
        // the city tells the province, which an authorisation may name
        boolean withCity = forPacks || stage == MovementRule.Stage.AUTHORISATION;
        Optional<PlaceInput> where = one.step.where();
        return new MovementRuleInput(
                switch (one.action()) {
                    case MovementAction.Ship ship -> new MovementAction.Ship(ship.to(), DespatchAdvice.NONE);
                    case MovementAction.Pack pack -> ANY_PACKING;
                    case MovementAction.Unpack unpack -> ANY_UNPACKING;
                    case MovementAction other -> other;
                },
                withCity ? where : where.map(place -> new PlaceInput(place.region(), "")),
                one.day(),
                one.alreadyHappened,
                forPacks ? one.step.values() : Map.of(),
                // equal values can pass for one product and fail for another
                forPacks
                                && (one.action() instanceof MovementAction.PackStep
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
        MovementAction.Release release =
                action instanceof MovementAction.Release stated ? stated : MovementAction.Release.of("", LotDates.NONE);
        MovementDetailsInput input = new MovementDetailsInput(
                action instanceof MovementAction.PackStep step ? step.name() : "",
                action instanceof MovementAction.PackStep step && step.failed(),
                release.lot().orElse(""),
                release.days(),
                values,
                scanned(steps),
                alreadyHappened,
                earlier);
        return IndependentStepGroup.grouped(shares, this::addressee).entrySet().stream()
                .map(to -> new Movement(
                        Movement.Procedure.PLAIN, action.act(), where, to.getValue(), to.getKey(), day, input))
                .toList();
    }

    private PartyId addressee(SelectionBrandShare share) {
        return switch (action) {
            case MovementAction.Ship ship -> ship.to();
            case MovementAction.Transfer transfer -> share.party().id();
            default -> PartyId.NONE;
        };
    }

    /** It matters only for the acts that need no custody. */
    private ItemSet scanned(List<PlannedStep> steps) {
        return Set.of(AuthorisableAct.RETURN, AuthorisableAct.OBSERVE, AuthorisableAct.RELEASE)
                        .contains(action.act())
                ? SelectionBrandShare.looseItemsOf(steps.stream()
                        .filter(one -> one.step.goods().isScanned())
                        .flatMap(one -> one.namedItems.stream())
                        .toList())
                : ItemSet.NONE;
    }
}
