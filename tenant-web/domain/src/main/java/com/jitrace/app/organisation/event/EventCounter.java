package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.tenancy.Sql;
import org.hibernate.Session;

/** The rows of the table {@code event_counter}. */
enum EventCounter {
    /** The last number that was given to an event. */
    NUMBERS(1),

    /** The last block whose entries were published. */
    BLOCKS(2);

    private final int id;

    EventCounter(int id) {
        this.id = id;
    }

    /** Its newest value; the row stays locked until the transaction ends. */
    long lock(Session session) {
        return Sql.of("SELECT reached FROM event_counter WHERE id = ? FOR UPDATE", id)
                .number(session);
    }

    void set(Session session, long reached) {
        Sql.of("UPDATE event_counter SET reached = ? WHERE id = ?", reached, id).execute(session);
    }
}
