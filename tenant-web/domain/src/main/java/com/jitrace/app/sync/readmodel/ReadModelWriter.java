package com.jitrace.app.sync.readmodel;

import jakarta.persistence.LockModeType;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.hibernate.Session;

/** Changes the runs of the read model and locks its cursor, in the projection's transaction. */
public final class ReadModelWriter {
    private final Session session;

    public ReadModelWriter(Session session) {
        this.session = session;
    }

    /** The cursor, locked for the caller that moves it: another web node that projects into this database waits until the transaction ends. */
    public Cursor cursorToMove() {
        return session.find(Cursor.class, Cursor.ONLY, LockModeType.PESSIMISTIC_WRITE);
    }

    /** Applies a change to items first…last of a batch and stores the resulting runs. */
    public void change(String ref, int first, int last, UnaryOperator<ItemState> change) {
        List<Run.Span> span = List.of(new Run.Span(first, last));
        eachGroup(ref, span, (touched, spans) -> touched.change(spans, change));
    }

    /**
     * Reads the runs that overlap some spans, and their neighbours, with which the changed runs may have to be merged. Calls {@code work} with the
     * runs and the spans, group by group.
     *
     * @param spans ascending and disjoint
     */
    public void eachGroup(String ref, List<Run.Span> spans, BiConsumer<TouchedRuns, List<Run.Span>> work) {
        new RunGroups(session, ref).each(spans, work);
    }
}
