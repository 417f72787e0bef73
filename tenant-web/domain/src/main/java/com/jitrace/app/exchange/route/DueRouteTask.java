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
    private final IntegrationRouteRepository integrationRouteRepository;

    @Inject
    DueRouteTask(WorkRunner runner, Clock clock, IntegrationRouteRepository integrationRouteRepository) {
        this.runner = runner;
        this.clock = clock;
        this.integrationRouteRepository = integrationRouteRepository;
    }

    /** Lets the route run after the commit. */
    public void wake(String routeId) {
        integrationRouteRepository.setDue(routeId, clock.millis());
        runner.wakeAfterCommit(WorkKind.ROUTES);
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> integrationRouteRepository.firstDueAt();
    }

    @Override
    public void run(OrganisationId organisation) {
        runner.wake(WorkKind.ROUTES, organisation);
    }
}
