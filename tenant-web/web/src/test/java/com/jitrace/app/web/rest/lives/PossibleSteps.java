package com.jitrace.app.web.rest.lives;

import com.jitrace.app.web.rest.lives.ModelItem.Lot;
import com.jitrace.app.web.rest.lives.ModelItem.Status;
import java.util.List;
import java.util.function.Predicate;

/** Tells which steps a story can take next: a person with these goods could try them, and the manual says what must come of it. */
record PossibleSteps(Books books) {
    boolean include(Step step) {
        List<ModelItem> goods = books.goods(step);
        return switch (step.act()) {
            case RENAME, PACK_OFF, PACK_ON, RECALL_PRODUCT, LIFT_PRODUCT -> true;
            case END -> !books.wholesalerEnded;
            case CORRECT -> books.correctable.isPresent();
            case BUILD -> goods.size() == 3 && canBuild(goods.get(0), goods.get(1), goods.get(2));
            case REPAIR -> goods.size() == 2 && canRepair(goods.get(0), goods.get(1));
            case RECALL_CASE -> !books.items(item -> item.wasPacked).isEmpty() && isNew(books.recall(step));
            case RECALL_CONTENTS -> !books.numbered(step.number()).isEmpty() && isNew(books.recall(step));
            case RECALL_NUMBER ->
                !books.recall(step).lots().isEmpty()
                        && isNew(books.recall(step))
                        && books.numbered(step.number()).stream()
                                .allMatch(item -> item.kind().isOwn());
            default -> areTogether(step, goods) && goods.stream().allMatch(fitting(step));
        };
    }

    /** Whether one request can name these goods. */
    private boolean areTogether(Step step, List<ModelItem> goods) {
        ModelItem first = goods.getFirst();
        boolean inOnePlace =
                goods.stream().allMatch(item -> item.holder == first.holder && item.addressee == first.addressee);
        boolean looseOrWholeCase =
                goods.stream().noneMatch(item -> item.packed) || goods.equals(books.items(item -> item.packed));
        return switch (step.act()) {
            case PRINT, HOLD, RECALL_ITEMS -> goods.getLast().name.index() - first.name.index() == goods.size() - 1;
            case CANCEL, EXPIRE, HOLD_LOT, LIFT_HOLDS, RECALL_LOT, RECALL_HEAT, LIFT_ITEMS, LIFT_LOT ->
                goods.size() == 1;
            case RELEASE, RELEASE_AS_LOT, DELIVER, ASSIGN_LOT, STEAL, FIND -> true;
            // the app sends each scan by itself
            default ->
                inOnePlace
                        && (step.door() != Door.APP || goods.size() == 1)
                        && (looseOrWholeCase || !(step.act() == Act.SHIP || step.act() == Act.RECEIVE));
        };
    }

    private Predicate<ModelItem> fitting(Step step) {
        return switch (step.act()) {
            case PRINT -> item -> item.kind().isOwn() && (item.status == Status.ISSUED || item.isInStock());
            case CANCEL, RELEASE, RELEASE_AS_LOT -> item -> item.kind().isOwn() && item.status == Status.ISSUED;
            case DELIVER -> item -> !item.kind().isOwn() && item.status == Status.ISSUED;
            // PrintedLotsIT has the refusal for a held lot
            case ASSIGN_LOT ->
                item -> item.kind().isOwn()
                        && item.exists()
                        && !item.number.equals(step.number())
                        && !books.isHeld(item.lot());
            case EXPIRE, HOLD_LOT -> PossibleSteps::hasOwnLot;
            case TEST -> item -> item.kind() == Kind.MOTOR && isAtHand(item);
            case INSPECT -> item -> item.kind() == Kind.CHARGER && isAtHand(item);
            case PACK ->
                item -> isAtHand(item) && books.items(any -> any.wasPacked).isEmpty();
            case SHIP -> item -> item.kind().isOwn() && item.isInStock() && canAddress(item, step.to());
            case RECEIVE ->
                item -> item.isUnderWay() && item.addressee != Party.DEALER && !books.hasEnded(item.addressee);
            case MOVE -> item -> isAtHand(item) && !item.packed && !item.failedInspection;
            case SELL -> item -> item.kind().isOwn() && item.isInStock();
            case SELL_LATE -> item -> isAtHand(item) && hasAtMostHoldOrMark(item);
            case RETURN -> item -> item.status == Status.SOLD && !books.hasEnded(item.holder);
            case DEALER_SALE -> item -> item.addressee == Party.DEALER && !item.packed && hasAtMostHoldOrMark(item);
            case DEALER_RETURN -> item -> item.addressee == Party.DEALER && !item.packed;
            case HOLD -> ModelItem::exists;
            case LIFT_HOLDS -> books::isHeld;
            case STEAL -> item -> item.status == Status.RELEASED && !item.stolen;
            case FIND -> item -> item.stolen;
            case RECALL_ITEMS -> item -> item.exists() && isNew(books.recall(step));
            case RECALL_LOT -> item -> hasOwnLot(item) && !books.isRecalled(item.lot());
            case RECALL_HEAT -> item -> !item.kind().isOwn() && item.exists() && isNew(books.recall(step));
            case LIFT_ITEMS -> this::isRecalledAsAnItem;
            case LIFT_LOT -> item -> books.isRecalled(item.lot());
            default -> throw new IllegalArgumentException(step.act() + " does not concern single items");
        };
    }

    private static boolean hasOwnLot(ModelItem item) {
        return item.kind().isOwn() && !item.number.isEmpty();
    }

    private boolean isAtHand(ModelItem item) {
        return item.kind().isOwn() && item.isInStock() && !books.hasEnded(item.holder);
    }

    private boolean hasAtMostHoldOrMark(ModelItem item) {
        return !books.isRecalled(item) && !books.isFaulty(item);
    }

    /** A pack decides by itself whether its goods may go back. */
    private static boolean canAddress(ModelItem item, Party to) {
        return to != item.holder
                && (to != Party.DEALER || item.holder == Party.BRAND)
                && !(item.failedInspection && item.goesBackTo(to));
    }

    /** Whether it would cover more than the recalls in force name already. */
    private boolean isNew(Books.Stop recall) {
        return recall.lots().stream().noneMatch(books::isRecalled)
                && (recall.items().isEmpty() || !recall.items().stream().allMatch(books::isRecalled));
    }

    private boolean isRecalledAsAnItem(ModelItem item) {
        List<Books.Stop> naming = books.recalls.stream()
                .filter(recall -> recall.items().contains(item))
                .toList();
        return !naming.isEmpty() && naming.stream().noneMatch(recall -> recall.act() == Act.RECALL_CASE);
    }

    private boolean canBuild(ModelItem motor, ModelItem shaft, ModelItem gear) {
        Lot lot = new Lot(Kind.MOTOR, motor.exists() ? motor.number : motor.printedNumber());
        return (motor.status == Status.ISSUED || motor.isInStockOf(Party.BRAND))
                && motor.parts.isEmpty()
                && !motor.packed
                && !books.isRecalled(motor)
                && !books.isHeld(motor)
                && !(books.isRecalled(lot) || books.isHeld(lot) || books.isExpired(lot))
                && gear.isInStock()
                && shaft.isInStock()
                && isTakenFirst(shaft);
    }

    /** A clerk types only the number, and the bench takes the lot's first piece that is neither held nor recalled. */
    private boolean isTakenFirst(ModelItem shaft) {
        List<ModelItem> usable = books.items(item ->
                item.lot().equals(shaft.lot()) && item.isInStock() && !books.isRecalled(item) && !books.isHeld(item));
        return usable.isEmpty() || usable.getFirst().equals(shaft);
    }

    private boolean canRepair(ModelItem motor, ModelItem gear) {
        return motor.status == Status.SOLD
                && !motor.parts.isEmpty()
                && !motor.madeAtBench
                && !books.isStopped(motor)
                && gear.isInStock()
                && !books.isStopped(gear);
    }
}
