package com.jitrace.app.goods.printing;

import com.jitrace.app.table.FieldFault;
import java.util.List;

/** The result of a step of a print order. */
public sealed interface PrintOrderStepResult<T> {
    record Done<T>(T value) implements PrintOrderStepResult<T> {}

    /** Nothing has changed. */
    record Refused<T>(List<FieldFault> faults) implements PrintOrderStepResult<T> {}

    /** The user can see no such order. */
    record Unknown<T>() implements PrintOrderStepResult<T> {}

    static <T> PrintOrderStepResult<T> done(T value) {
        return new Done<>(value);
    }

    static <T> PrintOrderStepResult<T> refused(String field, String key, Object... arguments) {
        return new Refused<>(List.of(FieldFault.of(field, key, arguments)));
    }
}
