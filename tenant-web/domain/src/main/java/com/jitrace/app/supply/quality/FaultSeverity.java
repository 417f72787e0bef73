package com.jitrace.app.supply.quality;

/** The severity of a fault, by the classes of nonconformity of acceptance sampling (ISO 2859-1). */
public enum FaultSeverity {
    /** It can injure people. */
    CRITICAL,
    /** The goods cannot fulfil their purpose. */
    MAJOR,
    /** The goods fulfil their purpose, but not their specification. */
    MINOR
}
