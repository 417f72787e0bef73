package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import java.util.List;

/**
 * The job that takes one document.
 *
 * @param finishedAt milliseconds since 1970; 0 while it runs
 * @param stored events that are new
 * @param moved those of them whose step is certified; it rises while the job runs
 * @param repeated events that were stored before
 * @param waiting stored events whose goods have not all moved yet; each has a warning
 * @param onlyStored events that move nothing; each has a warning or counts in a note
 * @param committed whether the chain has the commitment to the stored events
 */
public record EpcisCapture(
        String id,
        OnError onError,
        long createdAt,
        long finishedAt,
        int stored,
        int moved,
        int repeated,
        int waiting,
        int onlyStored,
        boolean committed,
        List<EpcisEventFault> errors,
        List<EpcisEventFault> warnings,
        List<StoredReason> notes) {
    /** @param first the reason, with the first event that has it */
    public record StoredReason(EpcisEventFault first, int events) {}

    /** The code of the error that another event has the same eventID. */
    public static final String ID_TAKEN = "epcis.id-taken";

    public enum OnError {
        ROLLBACK,
        PROCEED
    }

    public boolean running() {
        return finishedAt == 0;
    }

    public boolean success() {
        return errors.isEmpty();
    }
}
