package com.jitrace.app.web.rest.lives;

import java.util.List;

/** What can happen in a story. */
enum Act {
    PRINT(4, "labels for {goods} are printed with lot {number}"),
    CANCEL(1, "the code of {goods} is cancelled"),
    RELEASE(12, "the brand releases {goods} without naming a lot"),
    RELEASE_AS_LOT(12, "the brand releases {goods} as lot {number}"),
    ASSIGN_LOT(2, "the brand corrects the lot of {goods} to {number}"),
    EXPIRE(1, "the lot of {goods} expires"),
    DELIVER(12, "the supplier delivers {goods} of heat {number}"),
    BUILD(16, "the brand builds together {goods}"),
    REPAIR(24, "the brand replaces a gear: {goods}"),
    TEST(4, "a test of {goods} is uploaded, made {minutes} minutes ago: {result}"),
    INSPECT(3, "the pack's inspection of {goods} is recorded: {result}"),
    PACK(3, "{holder} packs {goods} into the case"),
    SHIP(24, "{holder} ships {goods} to {to}"),
    RECEIVE(48, "{addressee} receives {goods}"),
    MOVE(1, "{holder} moves {goods} to another site"),
    SELL(10, "{holder} sells {goods}"),
    SELL_LATE(2, "{holder} uploads an earlier sale of {goods}"),
    RETURN(5, "{holder} takes back the sold {goods}"),
    DEALER_SALE(5, "the dealer reports the sale of {goods}"),
    DEALER_RETURN(5, "the dealer gives back {goods}"),
    CORRECT(5, "the last record is taken back"),
    HOLD(2, "the brand holds {goods}"),
    HOLD_LOT(2, "the brand holds the lot of {goods}"),
    LIFT_HOLDS(2, "the holds on {goods} are lifted"),
    STEAL(2, "the brand marks {goods} as stolen"),
    FIND(2, "the mark on {goods} is lifted"),
    RECALL_ITEMS(1, "the brand recalls {goods}"),
    RECALL_LOT(1, "the brand recalls the lot of {goods}"),
    RECALL_NUMBER(1, "the brand recalls its lots with the number {number}"),
    RECALL_CASE(3, "the brand recalls the case"),
    RECALL_CONTENTS(1, "the brand recalls all that contains lot {number}"),
    RECALL_HEAT(1, "the brand recalls all that contains the lot of {goods}"),
    LIFT_ITEMS(2, "the recall of {goods} is lifted"),
    LIFT_LOT(6, "the recall of the lot of {goods} is lifted"),
    RENAME(0, "the motor gets another name"),
    PACK_OFF(0, "the chargers' pack is switched off"),
    PACK_ON(0, "the chargers' pack is switched on"),
    RECALL_PRODUCT(0, "the brand recalls all chargers"),
    LIFT_PRODUCT(0, "the recall of all chargers is lifted"),
    END(0, "the wholesaler's partnership ends, and its stock goes to {to}");

    /** How often it is chosen among the acts that are possible. */
    final int weight;

    final String sentence;

    Act(int weight, String sentence) {
        this.weight = weight;
        this.sentence = sentence;
    }

    /** Such an act happens to all stories of a company at once. */
    boolean isCompanyWide() {
        return weight == 0;
    }

    List<Door> doors() {
        return switch (this) {
            case SHIP, RECEIVE, SELL, RETURN -> List.of(Door.values());
            case RELEASE, RELEASE_AS_LOT, PACK -> List.of(Door.CONSOLE, Door.REST, Door.FILE, Door.EPCIS);
            case SELL_LATE -> List.of(Door.APP, Door.FILE, Door.EPCIS);
            case TEST, INSPECT, DEALER_SALE, DEALER_RETURN -> List.of(Door.REST, Door.FILE, Door.EPCIS);
            case BUILD, HOLD, HOLD_LOT -> List.of(Door.REST, Door.EPCIS);
            default -> List.of(Door.REST);
        };
    }
}
