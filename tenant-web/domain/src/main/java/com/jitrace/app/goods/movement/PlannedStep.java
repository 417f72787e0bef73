package com.jitrace.app.goods.movement;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.movement.step.MovementTimeLimits;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One step while its list is checked. */
final class PlannedStep {

    final MovementStep step;

    /** The time of its entries. */
    final long at;

    /** The day of a sale that is older than an entry may be. */
    final Optional<LocalDate> earlierDay;

    /** The time of a business step that is older than an entry may be. */
    private final Optional<Instant> earlierTime;

    /** Whether it is a sale that is reported afterwards: for a partner, or by a till that was offline. */
    final boolean alreadyHappened;

    /** The items that it names one by one. */
    final List<SelectionBrandShare> namedItems;

    final List<String> namedUnits;
    private final MovementAction action;
    final List<MovementRefusal> refusals = new ArrayList<>();
    final List<PackFinding> findings = new ArrayList<>();
    final PlannedStepStops stopped = new PlannedStepStops(this);

    /** The items that it sells outside their seller's territory, each with its brand. */
    final List<Map.Entry<OrganisationId, SoldOutsideTerritoryEvent.Sale>> soldOutside = new ArrayList<>();

    /** Its items and units, as the earlier steps leave them. */
    List<SelectionBrandShare> goods = List.of();

    /** The items in those units. */
    List<SelectionBrandShare> contents = List.of();

    /** Its goods as entries name them: with a unit in place of the items that fill it. */
    List<SelectionBrandShare> moved = List.of();

    /** The id of the unit that it packs or unpacks, or "". */
    String target = "";

    boolean targetRefused;

    /** Whether an earlier step of the list has any of its items. */
    boolean follows;

    boolean predictable = true;

    /** The parts of a step that was divided by its items' lots, with this one; empty for an undivided step. They are recorded all or none. */
    List<PlannedStep> parts = List.of();

    Map<OrganisationId, StepPackValuesDocument> documents = Map.of();

    PlannedStep(MovementStep step, long now, List<SelectionBrandShare> namedItems, List<String> namedUnits) {
        this.step = step;
        this.action = step.action();
        long stated = Math.min(now, step.at().orElse(now));
        this.earlierDay = step.where()
                .filter(place -> action instanceof MovementAction.Sell && !MovementTimeLimits.isRecent(stated, now))
                .map(place -> TimeZones.day(stated, place.region()));
        this.earlierTime = action instanceof MovementAction.PackStep && !MovementTimeLimits.isRecent(stated, now)
                ? Optional.of(Instant.ofEpochMilli(stated))
                : Optional.empty();
        this.at = earlierDay.isPresent() || earlierTime.isPresent() ? now : stated;
        this.alreadyHappened = step.isReportedSale()
                || (action instanceof MovementAction.Sell && MovementTimeLimits.isPast(stated, now));
        this.namedItems = namedItems;
        this.namedUnits = namedUnits;
    }

    private PlannedStep(PlannedStep whole, MovementAction action, List<SelectionBrandShare> namedItems) {
        this.step = whole.step;
        this.action = action;
        this.earlierDay = whole.earlierDay;
        this.earlierTime = whole.earlierTime;
        this.at = whole.at;
        this.alreadyHappened = whole.alreadyHappened;
        this.namedItems = namedItems;
        this.namedUnits = List.of();
    }

    /** The same step for some of its items, with an action of their own. */
    PlannedStep part(MovementAction ofPart, List<SelectionBrandShare> items) {
        return new PlannedStep(this, ofPart, items);
    }

    /** Whether it stands for the door's step: it is undivided, or the first part. */
    boolean isFirstPart() {
        return parts.isEmpty() || parts.getFirst().equals(this);
    }

    /** Refuses the other parts for the same reasons. */
    void shareRefusals() {
        parts.stream().filter(part -> !part.equals(this)).forEach(part -> refusals.forEach(part::refuse));
    }

    /** Keeps what the packs add to it, by brand. */
    void keep(Map<OrganisationId, StepPackValuesDocument> ofPacks) {
        Map<OrganisationId, StepPackValuesDocument> all = new HashMap<>(ofPacks);
        earlierTime.ifPresent(time -> all.replaceAll((brand, document) -> document.madeEarlier(time)));
        documents = all;
    }

    MovementAction action() {
        return action;
    }

    /** All items, also those in its units. */
    List<BatchItems> items() {
        return SelectionBrandShare.itemsOf(
                contents.isEmpty()
                        ? goods
                        : Stream.concat(goods.stream(), contents.stream()).toList());
    }

    Set<ProductId> products() {
        return goods.size() == 1
                ? goods.getFirst().products()
                : goods.stream().flatMap(share -> share.products().stream()).collect(Collectors.toSet());
    }

    /** The label of the lot that it releases. */
    Optional<String> lot() {
        return action() instanceof MovementAction.Release release ? release.lot() : Optional.empty();
    }

    /** The name of the unit that it packs or unpacks. */
    Optional<String> targetName() {
        return switch (action()) {
            case MovementAction.Pack pack -> Optional.of(pack.unit());
            case MovementAction.Unpack unpack -> Optional.of(unpack.unit());
            default -> Optional.empty();
        };
    }

    /** Whether all items of a unit stand for the unit. */
    boolean keepsUnits() {
        return action() instanceof MovementAction.Pack pack
                ? pack.wholeCases()
                : step.act() == AuthorisableAct.SHIP || step.act() == AuthorisableAct.RECEIVE;
    }

    /** Whether the door is told which units it opens. The command of a till saves the queries for that. */
    boolean reportsOpenedUnits() {
        return step.goods() instanceof GoodsSelection.Found
                && (step.act() == AuthorisableAct.SHIP || step.act() == AuthorisableAct.SELL);
    }

    /** Of a sale, at its place. */
    Optional<LocalDate> day() {
        return step.where()
                .filter(place -> step.act() == AuthorisableAct.SELL)
                .map(place -> earlierDay.orElse(TimeZones.day(at, place.region())));
    }

    boolean isAccepted() {
        return refusals.isEmpty();
    }

    void refuse(MovementRefusal refusal) {
        if (refusals.size() < MovementRuleResult.REFUSALS_MAX && !refusals.contains(refusal)) {
            refusals.add(refusal);
        }
    }

    void refuseTarget(MovementRefusal refusal) {
        targetRefused |= isAccepted();
        refuse(refusal);
    }
}
