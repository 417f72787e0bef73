package com.jitrace.app.consumer.availability;

/** The checklists in which organisations enter again what a restore has lost. */
public interface RestoreReviews {
    /** Whether the organisation of this database still has to finish its checklist. */
    boolean isOpen(RestoreDataGap gap);
}
