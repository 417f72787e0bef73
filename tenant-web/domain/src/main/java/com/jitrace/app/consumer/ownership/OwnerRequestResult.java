package com.jitrace.app.consumer.ownership;

import java.util.function.Function;

/** The outcome of an owner's request. */
public sealed interface OwnerRequestResult<T> {
    record Granted<T>(T value) implements OwnerRequestResult<T> {}

    record Refused<T>(OwnerRequestRefusalReason reason) implements OwnerRequestResult<T> {}

    static <T> OwnerRequestResult<T> of(T value) {
        return new Granted<>(value);
    }

    /** The next step, unless this one was refused. */
    default <R> OwnerRequestResult<R> then(Function<T, OwnerRequestResult<R>> next) {
        return switch (this) {
            case Granted<T> granted -> next.apply(granted.value());
            case Refused<T> refused -> refused.reason().answer();
        };
    }
}
