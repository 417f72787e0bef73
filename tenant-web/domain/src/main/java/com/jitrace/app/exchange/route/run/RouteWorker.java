package com.jitrace.app.exchange.route.run;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.RouteException;
import com.jitrace.app.exchange.route.RouteFault;
import com.jitrace.app.exchange.route.RouteReceiptService;
import com.jitrace.app.exchange.route.RouteRepository;
import com.jitrace.app.exchange.route.RouteRetrySchedule;
import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.NextWorkTurn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkTurn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs a route under a lease, so that two web nodes do not work at one place, and sets the time of its next run. */
@ApplicationScoped
class RouteWorker implements BackgroundWork {

    private final Databases databases;
    private final RouteKeyContext routeKeyContext;
    private final RouteRunner routeRunner;
    private final RouteReceiptService routeReceiptService;
    private final Clock clock;
    private final RouteRepository routeRepository;

    @Inject
    RouteWorker(
            Databases databases,
            RouteKeyContext routeKeyContext,
            RouteRunner routeRunner,
            RouteReceiptService routeReceiptService,
            Clock clock,
            RouteRepository routeRepository) {
        this.databases = databases;
        this.routeKeyContext = routeKeyContext;
        this.routeRunner = routeRunner;
        this.routeReceiptService = routeReceiptService;
        this.clock = clock;
        this.routeRepository = routeRepository;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.ROUTES;
    }

    @Override
    public NextWorkTurn takeTurn(WorkTurn turn) {
        Optional<IntegrationRoute> due =
                databases.inTransaction(turn.organisation(), () -> routeRepository.takeDue(clock.millis()));
        due.ifPresent(route -> run(turn, route));
        return NextWorkTurn.atOnceIf(due.isPresent());
    }

    private void run(WorkTurn turn, IntegrationRoute route) {
        OrganisationId organisation = turn.organisation();
        try {
            long workAt = routeKeyContext.run(
                    organisation,
                    route,
                    kind -> routeRunner.run(routeKeyContext.withSecrets(organisation, route), kind));
            end(
                    organisation,
                    route,
                    Math.min(
                            workAt,
                            clock.millis()
                                    + Duration.ofMinutes(route.everyMinutes()).toMillis()),
                    List.of());
        } catch (RouteException e) {
            fail(organisation, route, e.fault());
        } catch (RuntimeException e) {
            turn.failed(route.toString(), e);
            fail(organisation, route, RouteFault.of("routes.unexpected"));
        }
    }

    private void fail(OrganisationId organisation, IntegrationRoute route, RouteFault why) {
        end(
                organisation,
                route,
                RouteRetrySchedule.AFTER_FAILURE.retryAt(
                        clock.millis(), route.state().failures()),
                List.of(why));
    }

    private void end(OrganisationId organisation, IntegrationRoute route, long nextAt, List<RouteFault> faults) {
        databases.inTransaction(organisation, () -> {
            routeRepository.giveBack(route, clock.millis(), nextAt, faults);
            if (!faults.isEmpty() && route.state().failures() + 1 == RouteRetrySchedule.FAILURES_REPORTED_AT) {
                routeReceiptService.report(route, "", faults);
            }
            return true;
        });
    }
}
