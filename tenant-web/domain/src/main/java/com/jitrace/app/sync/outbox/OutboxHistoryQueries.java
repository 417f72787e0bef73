package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Pages through an organisation's submissions. */
@ApplicationScoped
public class OutboxHistoryQueries {
    private final Databases databases;
    private final Session session;

    @Inject
    OutboxHistoryQueries(Databases databases, Session session) {
        this.databases = databases;
        this.session = session;
    }

    /** The rows with a smaller id that are in one of these states, newest first. */
    public List<OutboxMessage> before(
            OrganisationId organisation, long id, List<OutboxMessage.State> states, int rowsMax) {
        return databases.inTransaction(
                organisation,
                () -> session.createQuery(
                                "from OutboxMessage r where r.id < :id and r.state in (:states) order by r.id desc",
                                OutboxMessage.class)
                        .setParameter("id", id)
                        .setParameterList("states", states)
                        .setMaxResults(rowsMax)
                        .list());
    }
}
