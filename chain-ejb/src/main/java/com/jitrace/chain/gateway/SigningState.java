package com.jitrace.chain.gateway;

/** Whether a validator has signed a certified block of the last {@link ValidatorCount#RECENT_SECONDS} seconds. */
public enum SigningState {
    SIGNING,
    MISSING,
    /** This node has seen no such signature, but has not watched the validator for that long yet. */
    UNKNOWN
}
