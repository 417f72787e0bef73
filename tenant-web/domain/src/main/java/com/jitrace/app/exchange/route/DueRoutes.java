package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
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

    private final WorkRunner runner;
    private final Clock clock;

    @Inject
    DueRoutes(WorkRunner runner, Clock clock) {
        this.runner = runner;
        this.clock = clock;
    }

    /** Lets the route run after the commit. */
    public void wake(Session session, String routeId) {
        Sql.of("UPDATE route SET due_at = ? WHERE id = ?", clock.millis(), routeId)
                .execute(session);
        runner.wakeAfterCommit(WorkKind.ROUTES);
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return (session, look) -> new RouteRepository(session).firstDueAt();
    }

    @Override
    public void run(OrganisationId organisation) {
        runner.wake(WorkKind.ROUTES, organisation);
    }
}
