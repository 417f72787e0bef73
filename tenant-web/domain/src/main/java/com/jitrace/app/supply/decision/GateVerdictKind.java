package com.jitrace.app.supply.decision;

/** A receiving gate's decision about a part; the constants are ordered by severity. */
public enum GateVerdictKind {
    /** The part comes in; its receipt is sent to the chain. */
    ACCEPT,
    /** The part is put aside until a person has checked it. */
    QUARANTINE,
    /** The part must not come in. */
    REJECT
}
