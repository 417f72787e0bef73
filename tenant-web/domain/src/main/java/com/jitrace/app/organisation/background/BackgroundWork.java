package com.jitrace.app.organisation.background;

/**
 * Work that the {@link WorkRunner} does in turns; there is one bean for each kind. What is left to do must be stored, because a restart forgets who was
 * woken. A scheduled task then wakes the organisation again.
 */
public interface BackgroundWork {
    WorkKind kind();

    /** Does a bounded part of the work; called outside transactions and without a user. After an exception the organisation is parked, longer each time. */
    NextWorkTurn takeTurn(WorkTurn turn);
}
