package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import java.util.List;

/**
 * Why an event has not moved its goods.
 *
 * @param subject the unit that it is to fill, the GLN of its unlisted customer, or ""
 * @param rest the EPCs that are left if it moves others; otherwise empty
 */
public record EpcisHoldReason(EpcisEventFault fault, Cause cause, String subject, List<String> rest) {
    public enum Cause {
        /** Another event or record has to come first. */
        EARLIER_EVENT,
        /** The same for units that may well hold other companies' goods, so nobody is asked to act. */
        UNKNOWN_GOODS,
        UNLISTED,
        /** It is stored, and a person has to mend the cause. */
        PERSON,
        /** It is not stored. */
        REFUSED;

        public boolean isRetried() {
            return this != PERSON && this != REFUSED;
        }
    }

    public EpcisHoldReason(EpcisEventFault fault, Cause cause) {
        this(fault, cause, "", List.of());
    }

    public static EpcisHoldReason refused(EpcisEventFault fault) {
        return new EpcisHoldReason(fault, Cause.REFUSED);
    }

    public int place() {
        return fault.event();
    }

    public boolean refuses() {
        return cause == Cause.REFUSED;
    }
}
