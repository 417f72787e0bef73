package com.jitrace.app.organisation.partner;

/** How far a brand and one of its partners share data. */
public enum PartnershipState {
    /** The partner can begin to work for the brand, but the brand has no right and gets none of its data. */
    OFFERED,
    /** The partner has accepted, has recorded a step for the brand, or was created by it. */
    ACTIVE,
    /** Only history, notices and recalls remain. */
    ENDED
}
