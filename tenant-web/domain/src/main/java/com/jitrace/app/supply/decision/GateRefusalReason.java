package com.jitrace.app.supply.decision;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Why a part is not accepted. Each reason requires another action of the clerk. */
public enum GateRefusalReason {
    /** There is no code on the part. */
    NO_CODE(GateVerdictKind.REJECT, false),
    /** The check symbol does not match; the code must be scanned again. */
    MISTYPED(GateVerdictKind.REJECT, false),
    /** The number of a lot was scanned, and does not say which of its boxes this is. */
    SEVERAL_BOXES(GateVerdictKind.QUARANTINE, false),
    /** This organisation never issued the code. */
    UNKNOWN(GateVerdictKind.REJECT, false),
    /** The code was cancelled or the part scrapped. */
    CANCELLED(GateVerdictKind.REJECT, false),
    /** Its maker was not authorised when the part was made, or its maker or sender is not authorised now. */
    NOT_AUTHORISED(GateVerdictKind.REJECT, false),
    /** No gate expects this part number. */
    WRONG_PART(GateVerdictKind.REJECT, true),
    /** Another gate expects it. */
    WRONG_PLACE(GateVerdictKind.REJECT, true),
    /** It was not shipped to this organisation. */
    NOT_ADDRESSED(GateVerdictKind.REJECT, false),
    /** Its supplier has not registered or shipped it yet. The gate judges it again when that record comes. */
    AWAITS_RECORD(GateVerdictKind.QUARANTINE, false),
    /** A part with this code is already in stock or built in. */
    ALREADY_RECEIVED(GateVerdictKind.REJECT, false),
    /** It is in a unit, which the chain can receive only as a whole. */
    IN_UNIT(GateVerdictKind.QUARANTINE, false),
    /** The unit is empty according to the record. */
    EMPTY_UNIT(GateVerdictKind.REJECT, false),
    /** Some of the unit's parts must be measured for the sample first. */
    SAMPLE_IN_UNIT(GateVerdictKind.QUARANTINE, false),
    RECALLED(GateVerdictKind.QUARANTINE, false),
    /** The part is held back because of its quality. */
    ON_HOLD(GateVerdictKind.QUARANTINE, true),
    /** A characteristic without tolerance differs, is missing or has another unit, so it is probably another part. */
    SPECIFICATION_DIFFERS(GateVerdictKind.REJECT, true),
    /** A measured value is outside its tolerance. */
    OUT_OF_TOLERANCE(GateVerdictKind.QUARANTINE, true),
    /** Its lot has expired, or a rule for movements refuses its receipt; the decision's words are the rule's text. */
    AGAINST_RULE(GateVerdictKind.QUARANTINE, false),
    /** The clerk put it aside. */
    PUT_ASIDE(GateVerdictKind.QUARANTINE, false),
    /** A device accepted it while it was offline, although the gate would not have. */
    ACCEPTED_OFFLINE(GateVerdictKind.QUARANTINE, false),
    /** A device put it aside while it was offline, and no problem was found; its next scan takes it in. */
    TO_FETCH(GateVerdictKind.QUARANTINE, false),
    /** The unit was opened, and all its parts stay at the gate. */
    OPENED(GateVerdictKind.QUARANTINE, false),
    /** A person sent it back to its sender. */
    SENT_BACK(GateVerdictKind.REJECT, false);

    private final GateVerdictKind decision;
    private final boolean overridable;

    GateRefusalReason(GateVerdictKind decision, boolean overridable) {
        this.decision = decision;
        this.overridable = overridable;
    }

    /** The decision when this is the only reason. */
    public GateVerdictKind decision() {
        return decision;
    }

    /** Whether a second person may let the part in nevertheless. */
    public boolean isOverridable() {
        return overridable;
    }

    /** The short code in the observation on the chain, for example {@code gate-wrong-part}. */
    public String onChain() {
        return "gate-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether it stands until a person lets the part in. All other reasons end with their cause, such as a hold. */
    public boolean isLasting() {
        return this == OUT_OF_TOLERANCE || this == SPECIFICATION_DIFFERS;
    }

    /** Whether it speaks against the part itself, and not against the way in which it was scanned. */
    public boolean isAgainstPart() {
        return switch (this) {
            case OUT_OF_TOLERANCE, SPECIFICATION_DIFFERS, PUT_ASIDE, ON_HOLD, RECALLED, NOT_AUTHORISED, WRONG_PART ->
                true;
            default -> false;
        };
    }

    public static String written(List<GateRefusalReason> reasons) {
        return reasons.stream().map(Enum::name).collect(Collectors.joining(" "));
    }
}
