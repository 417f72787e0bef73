package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.Statement;
import java.util.List;

/** Delivers data to other organisations before the statement that refers to it is submitted, for example the records of shipped parts. */
public interface PreSubmitDataTransfer {
    /** Whether there may be something to deliver for this statement. Other statements never wait for this delivery. */
    boolean concerns(Statement statement);

    /**
     * Called before every attempt to submit, outside any transaction, so it must be repeatable. An exception parks the statements until a later
     * call succeeds.
     *
     * @param from organisation whose outbox has the statements
     * @param tenant the brand for which they are signed
     */
    void deliver(OrganisationId from, OrganisationId tenant, List<Statement> statements);

    /** The statements need an entry of another outbox that is not final yet. They are parked until the next round. */
    final class TooEarly extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
