package com.jitrace.app.consumer.ownership;

import java.util.function.Function;

/** The outcome of an owner's request. */
public sealed interface OwnerAnswer<T> {
    record Granted<T>(T value) implements OwnerAnswer<T> {}

    record Refused<T>(OwnerRefusal reason) implements OwnerAnswer<T> {}

    static <T> OwnerAnswer<T> of(T value) {
        return new Granted<>(value);
    }

    /** The next step, unless this one was refused. */
    default <R> OwnerAnswer<R> then(Function<T, OwnerAnswer<R>> next) {
        return switch (this) {
            case Granted<T> granted -> next.apply(granted.value());
            case Refused<T> refused -> refused.reason().answer();
        };
    }
}
