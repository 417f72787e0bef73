package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;

/** The organisations with a route to run: by its schedule, or because something has woken it. */
@ApplicationScoped
public class DueRouteTask implements ScheduledTask {

    private final WorkRunner runner;
    private final Clock clock;
    private final RouteRepository routeRepository;

    @Inject
    DueRouteTask(WorkRunner runner, Clock clock, RouteRepository routeRepository) {
        this.runner = runner;
        this.clock = clock;
        this.routeRepository = routeRepository;
    }

    /** Lets the route run after the commit. */
    public void wake(String routeId) {
        routeRepository.setDue(routeId, clock.millis());
        runner.wakeAfterCommit(WorkKind.ROUTES);
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> routeRepository.firstDueAt();
    }

    @Override
    public void run(OrganisationId organisation) {
        runner.wake(WorkKind.ROUTES, organisation);
    }
}
