package com.jitrace.app.exchange.route.run;

import com.jitrace.app.exchange.route.DueRouteTask;
import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteException;
import com.jitrace.app.exchange.route.IntegrationRouteFault;
import com.jitrace.app.exchange.route.IntegrationRouteKind;
import com.jitrace.app.exchange.route.RouteReceipt;
import com.jitrace.app.exchange.route.intake.RouteFileIntake;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Takes what another system posts to a route. It answers when the documents are stored, so the body itself is never kept. */
@ApplicationScoped
public class IncomingHookService {
    public sealed interface Outcome {}

    public record Taken(List<RouteReceipt> receipts) implements Outcome {}

    /** There is no such hook, or secret or signature are wrong. */
    public record UnknownCaller() implements Outcome {}

    /** The sender should try again later. */
    public record NotNow(IntegrationRouteFault why) implements Outcome {}

    private final UnitOfWork unitOfWork;
    private final HookAuthenticator hookAuthenticator;
    private final RouteKeyContext routeKeyContext;
    private final RouteFileIntake routeFileIntake;
    private final DueRouteTask dueRouteTask;

    @Inject
    IncomingHookService(
            UnitOfWork unitOfWork,
            HookAuthenticator hookAuthenticator,
            RouteKeyContext routeKeyContext,
            RouteFileIntake routeFileIntake,
            DueRouteTask dueRouteTask) {
        this.unitOfWork = unitOfWork;
        this.hookAuthenticator = hookAuthenticator;
        this.routeKeyContext = routeKeyContext;
        this.routeFileIntake = routeFileIntake;
        this.dueRouteTask = dueRouteTask;
    }

    /** @param headers by their names in lower case */
    public Outcome receive(OrganisationId organisation, String routeId, Map<String, String> headers, byte[] body) {
        try {
            return hookAuthenticator
                    .route(organisation, routeId, headers, body)
                    .map(route -> takeOrQueue(organisation, route, headers, body))
                    .orElseGet(UnknownCaller::new);
        } catch (IntegrationRouteException e) {
            return new NotNow(e.fault());
        }
    }

    private Outcome takeOrQueue(
            OrganisationId organisation, IntegrationRoute route, Map<String, String> headers, byte[] body) {
        Outcome outcome = tryNow(organisation, route, headers, body);
        // a shop that is refused for some hours gives up the message, and may end its subscription
        return outcome instanceof NotNow && hookAuthenticator.signsItself(route)
                ? routeFileIntake
                        .queueSigned(organisation, route, headers, body)
                        .<Outcome>map(Taken::new)
                        .orElse(outcome)
                : outcome;
    }

    private Outcome tryNow(
            OrganisationId organisation, IntegrationRoute route, Map<String, String> headers, byte[] body) {
        try {
            return route.state().paused()
                    ? new NotNow(IntegrationRouteFault.of("routes.paused"))
                    : routeKeyContext.run(organisation, route, kind -> take(route, kind, headers, body));
        } catch (IntegrationRouteException e) {
            return new NotNow(e.fault());
        }
    }

    private Taken take(IntegrationRoute route, IntegrationRouteKind kind, Map<String, String> headers, byte[] body) {
        String name = "POST " + Instant.ofEpochMilli(unitOfWork.now());
        List<RouteReceipt> receipts = hookAuthenticator.signsItself(route)
                ? routeFileIntake.takeSigned(route, name, headers, body)
                : routeFileIntake.take(route, kind, name, unitOfWork.newId(), body);
        if (receipts.stream().anyMatch(receipt -> receipt.outcome().isOpen())) {
            unitOfWork.inTransaction(() -> {
                dueRouteTask.wake(route.id());
                return true;
            });
        }
        return new Taken(receipts);
    }
}
