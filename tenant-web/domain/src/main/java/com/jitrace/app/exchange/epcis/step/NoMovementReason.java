package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import java.util.Locale;

/** Ordinary reasons for which an event moves nothing. They are notes of its capture, not warnings. */
public enum NoMovementReason {
    NO_STEP("This kind of event is no step of the goods."),
    WAYPOINT("Its position was added to the transport of its goods, unless that minute had one."),
    OTHER_GOODS("It names no goods that have codes or adopted serials here."),
    CASE_LABEL("It names only labels of cases or pallets, which count from their packing."),
    ALREADY_RECORDED("The same step is recorded already."),
    DECLARED_WRONG("An error declaration has withdrawn the event before it moved goods."),
    LOT_CORRECTED("Its items stay released, and get the lot of the corrective event."),
    DISMISSED("A person has dismissed it.");

    /** Begins their codes. */
    public static final String PREFIX = "epcis.stored.";

    private final String reason;

    NoMovementReason(String reason) {
        this.reason = reason;
    }

    public EpcisEventFault of(int place) {
        return new EpcisEventFault(
                place, PREFIX + name().toLowerCase(Locale.ROOT).replace('_', '-'), reason);
    }
}
