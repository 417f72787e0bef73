package com.jitrace.app.goods.outcome;

import java.util.List;

/** Result of recording what happened to items. */
public sealed interface Recorded {
    /**
     * Recorded, and on its way to the chain.
     *
     * @param outboxIds rows in the organisation's outbox, at least one for each brand of the items
     */
    record Waiting(List<Long> outboxIds, int items) implements Recorded {
        public Waiting {
            outboxIds = List.copyOf(outboxIds);
        }
    }

    /** Nothing was recorded. */
    record NotRecorded(List<Refusal> refusals) implements Recorded {
        public NotRecorded {
            refusals = List.copyOf(refusals);
        }
    }
}
