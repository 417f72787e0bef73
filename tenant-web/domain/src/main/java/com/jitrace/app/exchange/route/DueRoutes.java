package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.background.OrganisationQueue;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.Chore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import org.hibernate.Session;

/** The organisations with a route to run: by its schedule, or because something has woken it. */
@ApplicationScoped
public class DueRoutes implements Chore {
    private final OrganisationQueue queue = new OrganisationQueue(1);
    private final Databases databases;
    private final Clock clock;

    @Inject
    DueRoutes(Databases databases, Clock clock) {
        this.databases = databases;
        this.clock = clock;
    }

    public OrganisationQueue queue() {
        return queue;
    }

    /** Lets the route run after the commit. */
    public void wake(Session session, String routeId) {
        Sql.of("UPDATE route SET due_at = ? WHERE id = ?", clock.millis(), routeId)
                .execute(session);
        OrganisationId organisation = databases.workingFor();
        databases.afterCommit(() -> queue.add(organisation));
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return (session, look) -> new RouteRows(session).firstDueAt();
    }

    @Override
    public void run(OrganisationId organisation) {
        queue.add(organisation);
    }
}
