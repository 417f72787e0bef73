package com.jitrace.app.web.rest.lives;

import com.jitrace.app.web.rest.lives.ModelItem.Lot;
import com.jitrace.app.web.rest.lives.ModelItem.Status;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The business of one story as the manual describes it. It shares no code with the product. */
final class Books {
    /** What a hold or recall covers. Items that join one of its lots later are covered too. */
    record Stop(int turn, Act act, Set<Lot> lots, Set<ModelItem> items) {
        boolean covers(ModelItem item) {
            return items.contains(item) || lots.contains(item.lot());
        }
    }

    final List<ModelItem> items = Stream.of(Kind.values())
            .flatMap(kind ->
                    IntStream.range(0, kind.itemsPerStory).mapToObj(index -> new ModelItem(new Step.Name(kind, index))))
            .toList();

    /** The brand's own lots, also those without items. */
    final Set<Lot> ownLots = new HashSet<>();

    final List<Stop> recalls = new ArrayList<>();
    final List<Stop> holds = new ArrayList<>();
    private final Set<Lot> expired = new HashSet<>();
    boolean wholesalerEnded;
    private boolean packOff;
    private boolean chargersRecalled;

    /** The step before this one, if it can be taken back. */
    Optional<Step> correctable = Optional.empty();

    List<ModelItem> items(Predicate<ModelItem> wanted) {
        return items.stream().filter(wanted).toList();
    }

    List<ModelItem> goods(Step step) {
        return items(item -> step.goods().contains(item.name));
    }

    boolean isRecalled(ModelItem item) {
        return (chargersRecalled && item.kind() == Kind.CHARGER)
                || recalls.stream().anyMatch(recall -> recall.covers(item));
    }

    boolean isRecalled(Lot lot) {
        return recalls.stream().anyMatch(recall -> recall.lots().contains(lot));
    }

    boolean isHeld(ModelItem item) {
        return holds.stream().anyMatch(hold -> hold.covers(item));
    }

    boolean isHeld(Lot lot) {
        return holds.stream().anyMatch(hold -> hold.lots().contains(lot));
    }

    boolean isExpired(Lot lot) {
        return expired.contains(lot);
    }

    boolean hasEnded(Party party) {
        return wholesalerEnded && party == Party.WHOLESALER;
    }

    boolean hasBlockedPart(ModelItem item) {
        return item.parts.stream().anyMatch(part -> isRecalled(part) || isHeld(part));
    }

    /** Whether the brand has stopped this very item. */
    boolean isStopped(ModelItem item) {
        return isRecalled(item) || isHeld(item) || item.stolen;
    }

    /** Whether a part, a date, a pack or an own rule speaks against it. */
    boolean isFaulty(ModelItem item) {
        return hasBlockedPart(item) || isExpired(item.lot()) || item.failedInspection || item.hasFailedTest();
    }

    /** The items of all lots with this number, whoever made them. */
    List<ModelItem> numbered(String number) {
        return items(item -> item.number.equals(number));
    }

    long makersOf(String number) {
        return numbered(number).stream()
                .map(item -> item.kind().maker)
                .distinct()
                .count();
    }

    List<ModelItem> containing(List<ModelItem> parts) {
        return items(item -> item.parts.stream().anyMatch(parts::contains));
    }

    /** Whether the product must accept this step, which must be {@linkplain PossibleSteps possible}. */
    boolean allows(Step step) {
        List<ModelItem> goods = goods(step);
        return switch (step.act()) {
            case RELEASE_AS_LOT ->
                goods.stream().allMatch(item -> item.printed.isEmpty() || item.printed.contains(step.number()));
            case ASSIGN_LOT ->
                goods.stream()
                        .noneMatch(item -> isHeld(item.lot())
                                || isRecalled(item.lot())
                                || isRecalled(new Lot(item.kind(), step.number())));
            case BUILD -> goods.stream().noneMatch(this::isStopped);
            case INSPECT -> !packOff;
            case SHIP -> !hasEnded(step.to()) && goods.stream().allMatch(item -> mayShip(item, step.to()));
            case SELL -> goods.stream().noneMatch(item -> hasEnded(item.holder) || isStopped(item) || isFaulty(item));
            case RECALL_NUMBER ->
                numbered(step.number()).stream().anyMatch(item -> item.kind().isOwn());
            case RECALL_CONTENTS -> makersOf(step.number()) == 1;
            case END ->
                step.to() != Party.SHOP
                        || stockOfWholesaler().stream().noneMatch(item -> isStopped(item) || hasBlockedPart(item));
            default -> true;
        };
    }

    private boolean mayShip(ModelItem item, Party to) {
        return !hasEnded(item.holder)
                && (item.goesBackTo(to)
                        || !(isStopped(item) || hasBlockedPart(item) || item.failedInspection || item.hasFailedTest()));
    }

    private List<ModelItem> stockOfWholesaler() {
        return items(item -> item.isInStockOf(Party.WHOLESALER) || item.addressee == Party.WHOLESALER);
    }

    /** Writes down a step that was accepted. */
    void enter(Step step) {
        List<ModelItem> goods = goods(step);
        switch (step.act()) {
            case BUILD -> build(goods.getFirst(), goods.subList(1, goods.size()), step.door());
            case REPAIR -> repair(goods.getFirst(), goods.getLast());
            case CORRECT -> goods(correctable.orElseThrow()).forEach(this::takeBackLastStep);
            case HOLD -> holds.add(stop(step, List.of(), goods));
            case HOLD_LOT -> holds.add(stop(step, List.of(goods.getFirst().lot()), List.of()));
            case LIFT_HOLDS -> holds.removeIf(hold -> hold.covers(goods.getFirst()));
            case RECALL_ITEMS, RECALL_LOT, RECALL_NUMBER, RECALL_CASE, RECALL_CONTENTS, RECALL_HEAT ->
                recalls.add(recall(step));
            case LIFT_ITEMS -> recalls.forEach(recall -> goods.forEach(recall.items()::remove));
            case LIFT_LOT ->
                recalls.forEach(recall -> recall.lots().remove(goods.getFirst().lot()));
            case RECALL_PRODUCT, LIFT_PRODUCT -> chargersRecalled = step.act() == Act.RECALL_PRODUCT;
            case PACK_OFF, PACK_ON -> packOff = step.act() == Act.PACK_OFF;
            case END -> {
                stockOfWholesaler().stream()
                        .filter(item -> step.to() != Party.NOBODY)
                        .forEach(item -> orderTo(item, step.to()));
                wholesalerEnded = true;
            }
            default -> goods.forEach(item -> enter(step, item));
        }
        correctable = Optional.of(step)
                .filter(last -> Set.of(Act.SHIP, Act.SELL, Act.DEALER_SALE, Act.DEALER_RETURN)
                        .contains(last.act()));
    }

    private void enter(Step step, ModelItem item) {
        switch (step.act()) {
            case PRINT -> {
                item.printed.add(step.number());
                ownLots.add(new Lot(item.kind(), step.number()));
                if (item.exists() && item.number.isEmpty()) {
                    item.number = step.number();
                }
            }
            case CANCEL -> item.status = Status.CANCELLED;
            case RELEASE -> make(item, item.printedNumber());
            case RELEASE_AS_LOT, DELIVER -> make(item, step.number());
            case ASSIGN_LOT -> putIntoLot(item, step.number());
            case EXPIRE -> expired.add(item.lot());
            case TEST -> item.tests.put(step.minuteOfTest(), step.passed());
            case INSPECT -> item.failedInspection = !step.passed();
            case PACK -> {
                item.packed = true;
                item.wasPacked = true;
            }
            case SHIP -> item.leaveFor(step.to());
            case RECEIVE -> item.arriveAt(item.addressee);
            case MOVE -> item.arriveAt(item.holder);
            case SELL, SELL_LATE -> sell(item);
            case RETURN -> {
                item.status = Status.RELEASED;
                item.returns++;
                item.addressee = item.soldByDealer ? Party.DEALER : Party.NOBODY;
            }
            case DEALER_RETURN -> {
                item.leaveFor(Party.BRAND);
                item.arriveAt(Party.BRAND);
            }
            case DEALER_SALE -> {
                item.arriveAt(Party.BRAND);
                sell(item);
                item.soldByDealer = true;
            }
            case STEAL, FIND -> item.stolen = step.act() == Act.STEAL;
            default -> throw new IllegalArgumentException(step.act() + " does not concern single items");
        }
    }

    private static void orderTo(ModelItem item, Party to) {
        if (item.holder == Party.BRAND && to == Party.BRAND) {
            item.formerAddressee = item.addressee;
        }
        item.leaveFor(to);
    }

    private void make(ModelItem item, String number) {
        item.arriveAt(Party.BRAND);
        item.commissionings++;
        putIntoLot(item, number);
    }

    private void putIntoLot(ModelItem item, String number) {
        item.number = number;
        if (item.kind().isOwn() && !number.isEmpty()) {
            ownLots.add(item.lot());
        }
    }

    private static void sell(ModelItem item) {
        item.status = Status.SOLD;
        item.packed = false;
        item.soldByDealer = false;
        item.sales++;
    }

    private void takeBackLastStep(ModelItem item) {
        Act act = correctable.orElseThrow().act();
        item.status = Status.RELEASED;
        item.addressee = act == Act.DEALER_SALE || act == Act.DEALER_RETURN ? Party.DEALER : Party.NOBODY;
        if (act == Act.SHIP || act == Act.DEALER_RETURN) {
            item.shipments.removeLast();
        }
    }

    private void build(ModelItem motor, List<ModelItem> parts, Door door) {
        if (!motor.exists()) {
            make(motor, motor.printedNumber());
            motor.madeAtBench = true;
            // a captured event stands for all that it has caused
            motor.commissionings = door == Door.EPCIS ? 0 : 1;
        }
        parts.forEach(part -> part.status = Status.BUILT_IN);
        motor.parts.addAll(parts);
    }

    private void repair(ModelItem motor, ModelItem gear) {
        motor.parts.removeLast().arriveAt(Party.BRAND);
        build(motor, List.of(gear), Door.REST);
    }

    /** What this recall would cover now. */
    Stop recall(Step step) {
        List<ModelItem> goods = goods(step);
        return switch (step.act()) {
            case RECALL_LOT -> stop(step, List.of(goods.getFirst().lot()), List.of());
            case RECALL_NUMBER ->
                stop(
                        step,
                        ownLots.stream()
                                .filter(lot -> lot.number().equals(step.number()))
                                .toList(),
                        List.of());
            case RECALL_CASE -> stop(step, List.of(), items(item -> item.wasPacked));
            case RECALL_CONTENTS -> {
                List<ModelItem> named = numbered(step.number());
                // own goods are built into nothing, so their lots are recalled as such
                yield named.stream().allMatch(item -> item.kind().isOwn())
                        ? stop(step, named.stream().map(ModelItem::lot).toList(), List.of())
                        : withContainers(step, named);
            }
            case RECALL_HEAT ->
                withContainers(
                        step, items(item -> item.lot().equals(goods.getFirst().lot())));
            default -> stop(step, List.of(), goods);
        };
    }

    private Stop withContainers(Step step, List<ModelItem> parts) {
        return stop(
                step,
                List.of(),
                Stream.concat(parts.stream(), containing(parts).stream()).toList());
    }

    private static Stop stop(Step step, List<Lot> lots, List<ModelItem> items) {
        return new Stop(step.turn(), step.act(), new HashSet<>(lots), new HashSet<>(items));
    }
}
