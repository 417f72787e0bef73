package com.jitrace.app.consumer.verification;

/**
 * The states of a verdict, in order of precedence: the first that applies is given. UNAVAILABLE says nothing about the code. No rule gives YOURS:
 * only the owner's own browser shows it.
 */
public enum VerdictState {
    UNAVAILABLE,
    RECALLED,
    STOLEN,
    MISTYPED,
    UNKNOWN,
    RETIRED,
    CANCELLED,
    NOT_RELEASED,
    OPENED,
    MISMATCH,
    SOLD,
    YOURS,
    REPEATED,
    OPEN,
    MATCH
}
