package com.jitrace.app.goods.firstlabel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.outbox.OutboxMessage;
import java.util.Optional;

/**
 * How far a brand has come with its first label.
 *
 * @param pending whether the step before is still being recorded or waits for its approval
 * @param lastRecord of the last step, which may have been refused
 */
public record FirstLabelStatus(
        Next next,
        boolean pending,
        ProductId productId,
        BatchRef ref,
        String printId,
        int count,
        Optional<OutboxMessage> lastRecord) {
    public enum Next {
        PRODUCT,
        CODES,
        LABELS,
        RELEASE,
        SCAN
    }

    boolean isReadyFor(Next step) {
        return next == step && !pending;
    }
}
