package com.jitrace.app.organisation.idempotency;

/** What a request finds under its idempotency key. */
public sealed interface IdempotencyKeyState {
    /** The key is new, or the first request changed nothing: do the work on this thread, and close the attempt. */
    record Unused(IdempotentAttempt attempt) implements IdempotencyKeyState {}

    /** The same request was answered; send this answer again. */
    record Answered(StoredIdempotentAnswer answer) implements IdempotencyKeyState {}

    /** The key was used for another request. */
    record Conflict() implements IdempotencyKeyState {}

    /** The same request is running. */
    record InProgress() implements IdempotencyKeyState {}

    /** The same request needs several transactions, and its server stopped after the first of them. */
    record Interrupted() implements IdempotencyKeyState {}
}
