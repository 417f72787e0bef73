package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import java.util.List;
import java.util.function.Supplier;

/** A checked command. */
sealed interface MovementPlan {
    /** @param write writes the decision in the given transaction of the organisation; it is repeated when that loses a race */
    record Ready(Supplier<RecordingResult> write) implements MovementPlan {}

    /** @param prepare uses something up outside the transaction, such as numbers for labels, so a dry run must not call it */
    record Deferred(Supplier<MovementPlan> prepare) implements MovementPlan {}

    record Refused(List<MovementRefusal> refusals) implements MovementPlan {}

    /** What the transaction does; a refused plan writes nothing. */
    default Supplier<RecordingResult> writer() {
        return switch (this) {
            case Ready ready -> ready.write();
            case Deferred deferred -> deferred.prepare().get().writer();
            case Refused refused -> () -> new RecordingResult.NotRecorded(refused.refusals());
        };
    }

    static MovementPlan refused(String subject, String code) {
        return new Refused(List.of(new MovementRefusal(subject, code)));
    }

    static MovementPlan unless(List<MovementRefusal> refusals, Supplier<RecordingResult> write) {
        return refusals.isEmpty() ? new Ready(write) : new Refused(refusals);
    }
}
