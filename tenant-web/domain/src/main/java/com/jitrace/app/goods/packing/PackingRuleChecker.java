package com.jitrace.app.goods.packing;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.ValidatedSteps;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.AccessCheckedCodeResolver;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ItemQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Asks the rules for movements about what a line has packed. Items that are not released yet are released with their packing. */
@ApplicationScoped
class PackingRuleChecker {

    /** @param refusals by the line of their goods; the steps can be recorded if there is none */
    record Plan(ValidatedSteps steps, Map<Integer, MovementRefusal> refusals) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final AccessCheckedCodeResolver accessCheckedCodeResolver;
    private final SelectionResolver resolver;
    private final MovementService movementService;
    private final LotRepository lotRepository;
    private final ItemQueries itemQueries;

    @Inject
    PackingRuleChecker(
            UnitOfWork unitOfWork,
            Databases databases,
            AccessCheckedCodeResolver accessCheckedCodeResolver,
            SelectionResolver resolver,
            MovementService movementService,
            LotRepository lotRepository,
            ItemQueries itemQueries) {
        this.lotRepository = lotRepository;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.accessCheckedCodeResolver = accessCheckedCodeResolver;
        this.resolver = resolver;
        this.movementService = movementService;
        this.itemQueries = itemQueries;
    }

    /** The items among these codes that are the organisation's own, or of a brand for which it works. */
    Map<Code, IssuedItem> ownItems(List<Code> codes) {
        return accessCheckedCodeResolver.locate(unitOfWork.user().organisation(), codes);
    }

    /** Whose goods are in the open case, or else on the open pallet. */
    Optional<OrganisationId> brandAt(PackingStation station) {
        String any = station.items().isEmpty()
                ? station.cases().getFirst().value()
                : station.items().getFirst().value();
        return resolver
                .resolve(unitOfWork.user().organisation(), new GoodsSelection.Codes(List.of(any)))
                .shares()
                .stream()
                .findFirst()
                .map(share -> share.party().tenant());
    }

    /** Those of these numbers that a case or pallet has already. */
    Set<String> inUse(Stream<UnitNumber> numbers) {
        return resolver.unitIds(
                        unitOfWork.user().organisation(),
                        numbers.map(UnitNumber::value).collect(Collectors.toSet()))
                .keySet();
    }

    /**
     * Items into new cases, and these onto new or known pallets. Each case must be whole among the items.
     *
     * @param own from {@link #ownItems}
     */
    Plan ofItems(List<PackedItem> items, Map<Code, IssuedItem> own, Optional<PlaceInput> where) {
        Map<Integer, MovementRefusal> refusals = new TreeMap<>();
        Set<String> taken = inUse(items.stream().map(PackedItem::inCase));
        for (PackedItem item : items) {
            if (taken.contains(item.inCase().value())) {
                refusals.put(item.line(), numberInUse(item.inCase()));
            } else if (!own.containsKey(item.code())) {
                refusals.put(item.line(), new MovementRefusal(item.code().value(), "line.not-own"));
            }
        }
        List<PackedItem> open = items.stream()
                .filter(item -> !refusals.containsKey(item.line()))
                .toList();
        ValidatedSteps checked = new PackingLineSteps(open, own, where).check(movementService::check);
        Map<Integer, MovementRefusal> ofRules = refusals(checked);
        open.forEach(item -> Optional.ofNullable(ofRules.get(item.line()))
                .ifPresent(refusal -> refusals.put(item.line(), aboutOne(refusal, item.code()))));
        return new Plan(checked, refusals);
    }

    /** Recorded cases onto a pallet; a case's line is its place in the list, from 1. */
    Plan ofCases(List<UnitNumber> cases, UnitNumber pallet, Optional<PlaceInput> where) {
        ValidatedSteps packing = movementService.check(IntStream.range(0, cases.size())
                .mapToObj(at -> PackingLineSteps.onPallet(at + 1, cases.get(at), pallet, where))
                .toList());
        return new Plan(packing, new TreeMap<>(refusals(packing)));
    }

    /** Why one item cannot be packed, before its case has a number. A station releases only with its own lot. */
    Optional<MovementRefusal> ofItem(
            IssuedItem item, MovementAction.Release release, String lot, Optional<PlaceInput> where) {

        GoodsSelection one = GoodsSelection.Found.of(item);
        MovementAction anyCase =
                new MovementAction.Pack(unitOfWork.newId(), MovementAction.Pack.Target.NEW, Optional.empty(), false);
        ValidatedSteps checked = movementService.check(
                List.of(new MovementStep(1, release, one, where), new MovementStep(1, anyCase, one, where)));
        List<MovementRefusal> refusals = new ArrayList<>(refusals(checked).values());
        if (checked.refused().isEmpty() && lot.isEmpty()) {
            release.lot()
                    .ifPresent(printed ->
                            refusals.add(new MovementRefusal("", "line.lot-on-label").withArguments(printed)));
        }
        return refusals.stream().findFirst().map(refusal -> aboutOne(refusal, item.code()));
    }

    static MovementRefusal numberInUse(UnitNumber number) {
        return new MovementRefusal(number.value(), "line.number-in-use").withArguments(number.value());
    }

    /** An item that is released already is only packed, unless the line names a lot that the record does not have for it. */
    private Map<Integer, MovementRefusal> refusals(ValidatedSteps checked) {
        Map<Boolean, List<ValidatedSteps.RefusedStep>> released = checked.refused().stream()
                .collect(Collectors.partitioningBy(
                        one -> one.refusal().code().equals(MovementRefusalReason.RELEASED.code())));
        Map<Integer, MovementRefusal> refusals = new HashMap<>();
        released.getOrDefault(false, List.of())
                .forEach(one -> refusals.putIfAbsent(one.step().row(), one.refusal()));
        Map<List<String>, BitSet> itemsOfLots = new HashMap<>();
        for (ValidatedSteps.RefusedStep one : released.getOrDefault(true, List.of())) {
            IssuedItem item =
                    ((GoodsSelection.Found) one.step().goods()).items().getFirst();
            ((MovementAction.Release) one.step().action())
                    .lot()
                    .filter(lot -> !itemsOfLots
                            .computeIfAbsent(List.of(item.ref().value(), lot), key -> inLot(item, lot))
                            .get(item.index()))
                    .ifPresent(lot -> refusals.putIfAbsent(
                            one.step().row(),
                            new MovementRefusal(label(item.code()), "line.other-lot").withArguments(lot)));
        }
        return refusals;
    }

    /** The items of this one's batch that the record has in the lot. */
    private BitSet inLot(IssuedItem item, String label) {
        return databases.inTransaction(item.brand(), () -> {
            BitSet items = new BitSet();
            lotRepository
                    .find(item.productId(), label)
                    .ifPresent(lot -> itemQueries
                            .itemsInLot(item.ref(), lot.id())
                            .forEach(span -> items.set(span.first(), span.last() + 1)));
            return items;
        });
    }

    /** The rules speak of ranges of item numbers, which no label shows. */
    private MovementRefusal aboutOne(MovementRefusal refusal, Code code) {
        return refusal.blocked()
                .filter(blocked -> blocked.goods().isItems())
                .map(blocked -> new MovementObstacle(
                        blocked.why(),
                        ItemRangeOrUnit.items(
                                code.ref(),
                                blocked.goods().first(),
                                blocked.goods().first()),
                        blocked.other(),
                        blocked.remedy()))
                .map(one -> new MovementRefusal(
                        label(code), refusal.code(), Optional.of(one), refusal.region(), refusal.arguments()))
                .orElse(refusal);
    }

    Map<String, Code> read(List<String> scanned) {
        return accessCheckedCodeResolver.read(unitOfWork.user().organisation(), scanned);
    }

    boolean isAmbiguous(String scanned) {
        return !accessCheckedCodeResolver
                .ambiguous(unitOfWork.user().organisation(), List.of(scanned))
                .isEmpty();
    }

    String label(Code code) {
        return accessCheckedCodeResolver.label(code);
    }
}
