package com.jitrace.app.exchange.route.run;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteException;
import com.jitrace.app.exchange.route.IntegrationRouteFault;
import com.jitrace.app.exchange.route.IntegrationRouteRepository;
import com.jitrace.app.exchange.route.RouteReceiptService;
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
class IntegrationRouteWorker implements BackgroundWork {

    private final Databases databases;
    private final RouteKeyContext routeKeyContext;
    private final IntegrationRouteRunner integrationRouteRunner;
    private final RouteReceiptService routeReceiptService;
    private final Clock clock;
    private final IntegrationRouteRepository integrationRouteRepository;

    @Inject
    IntegrationRouteWorker(
            Databases databases,
            RouteKeyContext routeKeyContext,
            IntegrationRouteRunner integrationRouteRunner,
            RouteReceiptService routeReceiptService,
            Clock clock,
            IntegrationRouteRepository integrationRouteRepository) {
        this.databases = databases;
        this.routeKeyContext = routeKeyContext;
        this.integrationRouteRunner = integrationRouteRunner;
        this.routeReceiptService = routeReceiptService;
        this.clock = clock;
        this.integrationRouteRepository = integrationRouteRepository;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.ROUTES;
    }

    @Override
    public NextWorkTurn takeTurn(WorkTurn turn) {
        Optional<IntegrationRoute> due =
                databases.inTransaction(turn.organisation(), () -> integrationRouteRepository.takeDue(clock.millis()));
        due.ifPresent(route -> run(turn, route));
        return NextWorkTurn.atOnceIf(due.isPresent());
    }

    private void run(WorkTurn turn, IntegrationRoute route) {
        OrganisationId organisation = turn.organisation();
        try {
            long workAt = routeKeyContext.run(
                    organisation,
                    route,
                    kind -> integrationRouteRunner.run(routeKeyContext.withSecrets(organisation, route), kind));
            end(
                    organisation,
                    route,
                    Math.min(
                            workAt,
                            clock.millis()
                                    + Duration.ofMinutes(route.everyMinutes()).toMillis()),
                    List.of());
        } catch (IntegrationRouteException e) {
            fail(organisation, route, e.fault());
        } catch (RuntimeException e) {
            turn.failed(route.toString(), e);
            fail(organisation, route, IntegrationRouteFault.of("routes.unexpected"));
        }
    }

    private void fail(OrganisationId organisation, IntegrationRoute route, IntegrationRouteFault why) {
        end(
                organisation,
                route,
                RouteRetrySchedule.AFTER_FAILURE.retryAt(
                        clock.millis(), route.state().failures()),
                List.of(why));
    }

    private void end(
            OrganisationId organisation, IntegrationRoute route, long nextAt, List<IntegrationRouteFault> faults) {
        databases.inTransaction(organisation, () -> {
            integrationRouteRepository.giveBack(route, clock.millis(), nextAt, faults);
            if (!faults.isEmpty() && route.state().failures() + 1 == RouteRetrySchedule.FAILURES_REPORTED_AT) {
                routeReceiptService.report(route, "", faults);
            }
            return true;
        });
    }
}
