package com.jitrace.app.organisation.idempotency;

import java.util.function.Function;

/**
 * The answer that a request with a key will give for the result of its work. With it, another thread can do that work and store the key.
 *
 * @param forResult runs on any thread, perhaps several times
 */
public record IdempotentAnswer<T>(IdempotentAttempt attempt, Function<T, StoredIdempotentAnswer> forResult) {}
