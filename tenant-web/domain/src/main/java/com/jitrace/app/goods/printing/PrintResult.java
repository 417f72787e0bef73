package com.jitrace.app.goods.printing;

import com.jitrace.app.table.FieldFault;
import java.util.List;

/** The result of a step of a print order. */
public sealed interface PrintResult<T> {
    record Done<T>(T value) implements PrintResult<T> {}

    /** Nothing has changed. */
    record Refused<T>(List<FieldFault> faults) implements PrintResult<T> {}

    /** The user can see no such order. */
    record Unknown<T>() implements PrintResult<T> {}

    static <T> PrintResult<T> done(T value) {
        return new Done<>(value);
    }

    static <T> PrintResult<T> refused(String field, String key, Object... arguments) {
        return new Refused<>(List.of(FieldFault.of(field, key, arguments)));
    }
}
