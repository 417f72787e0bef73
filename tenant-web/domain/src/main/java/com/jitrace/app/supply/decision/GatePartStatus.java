package com.jitrace.app.supply.decision;

/** Where a part stands at the gates of a works. */
public enum GatePartStatus {
    /** No gate has seen it. */
    UNSEEN,
    /** It lies at the gate until its reasons end or a person decides. */
    ASIDE,
    /** It belongs to the sample and is not measured yet. */
    MEASURE,
    /** It waits at the gate although no problem was found. */
    FETCH,
    IN,
    RETURNED
}
