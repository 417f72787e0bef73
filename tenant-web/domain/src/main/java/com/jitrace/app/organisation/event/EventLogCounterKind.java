package com.jitrace.app.organisation.event;

/** The rows of the table {@code event_counter}. */
enum EventLogCounterKind {
    /** The last number that was given to an event. */
    NUMBERS(1),

    /** The last block whose entries were published. */
    BLOCKS(2);

    final int id;

    EventLogCounterKind(int id) {
        this.id = id;
    }
}
