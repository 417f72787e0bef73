package com.jitrace.app.goods.outcome;

import java.util.Locale;

/** Why the application or the validators refuse a step with some goods; the REST API uses the names, written "capture.not-released". */
public enum MovementRefusalReason {
    NOT_RELEASED,
    RELEASED,
    SOLD,
    NOT_SOLD,
    /** A contract manufacturer named them by numbers that are in none of its print orders. */
    NOT_PRINTED_HERE,
    /** A partner that did not sell them names them by their numbers. */
    CODES_NEEDED,
    /** A partner did not sell them, and their serials do not show that it has them. */
    GUESSABLE_SERIAL,
    /** A manufacturer has taken them over. */
    SUPPLIED,
    /** A buyer has registered them. */
    OWNED,
    CANCELLED,
    DESTROYED,
    BUILT_IN,
    /** This organisation never received them, or gave them away. */
    NOT_HELD,
    /** The organisation that wants to receive them has them already. */
    HELD,
    /** They were not shipped to the organisation that wants to receive them. */
    NOT_SENT,
    /** They were shipped to this organisation and are not received yet. */
    TO_RECEIVE,
    /** This organisation has shipped them. */
    UNDER_WAY,
    /** The brand wants to record a step for a partner, but has or expects them itself. */
    NOT_WITH_PARTNER,
    /** The same, but their partner records its own steps. */
    PARTNER_RECORDS,
    /** The brand wants to hand them on to the partner that has them. */
    WITH_ADDRESSEE,
    PACKED,
    /** They are on their way to this organisation in a unit, which must be received as a whole. */
    COMES_PACKED,
    /** They are to be taken out of a unit that does not directly contain them. */
    NOT_INSIDE,
    RECALLED,
    /** They are recalled, and are to be shipped to somebody from whom they did not come. */
    ONLY_BACK,
    /** Their brand holds them back. */
    ON_HOLD,
    /** Their brand has marked them as lost or stolen. */
    LOST,
    /** Their lot has expired. */
    EXPIRED,
    /** They are to get another lot, and their present one is recalled. */
    LOT_RECALLED,
    /** They are to get another lot, and their present one is on hold. */
    LOT_HELD,

    /** They are to be released with a lot, and {@link MovementObstacle#other} is the one on their labels. */
    OTHER_PRINTED_LOT,
    /** They were returned after the time of the sale that is to be recorded. */
    RETURNED_LATER,
    /** The step is dated before their first day, which is {@link MovementObstacle#other}. */
    NOT_MADE_YET,
    /** Their receiver reported them as damaged. */
    DAMAGED,
    /** They failed their specification at a receiving gate, and nobody has let them in. */
    FAILED_AT_GATE,
    /** Their assembly has begun, and parts are missing. */
    INCOMPLETE,
    /** They were made at the assembly bench and are not checked yet. */
    UNCHECKED,
    /** They contain held or recalled parts. */
    BLOCKED_PARTS,
    /** A rule of an industry pack stops the step; {@link MovementObstacle#other} is the code of its finding. */
    PACK_RULE,
    /** The pack {@link MovementObstacle#other} would have to check the step, and is not installed. */
    PACK_MISSING,
    /** The same list has more earlier steps of them than packs are shown. */
    TOO_MANY_STEPS,
    /** Only some items of a unit are named. */
    TORN;

    /** Key of the text. */
    public String code() {
        return "capture." + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether it forbids goods to be sold, and so comes too late for a sale that has already happened. */
    public boolean isStop() {
        return switch (this) {
            case RECALLED, ON_HOLD, LOST, EXPIRED, BLOCKED_PARTS, PACK_RULE, PACK_MISSING -> true;
            default -> false;
        };
    }

    /** Whether {@link MovementObstacle#other} is a party. */
    public boolean namesParty() {
        return this == UNDER_WAY || this == PARTNER_RECORDS || this == WITH_ADDRESSEE;
    }

    /** Whether {@link MovementObstacle#other} is a unit. */
    public boolean namesUnit() {
        return this == PACKED || this == COMES_PACKED || this == NOT_INSIDE;
    }
}
