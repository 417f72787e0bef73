package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Gives each document of the current user's organisation one receipt, and publishes those that need a person. */
@ApplicationScoped
public class RouteReceiptService {
    private static final int QUEUED_MAX = 10_000;

    private final UnitOfWork unitOfWork;
    private final EventPublisher eventPublisher;
    private final RouteReceiptRepository routeReceiptRepository;
    private final IntegrationRouteRepository integrationRouteRepository;

    @Inject
    RouteReceiptService(
            UnitOfWork unitOfWork,
            EventPublisher eventPublisher,
            RouteReceiptRepository routeReceiptRepository,
            IntegrationRouteRepository integrationRouteRepository) {
        this.unitOfWork = unitOfWork;
        this.eventPublisher = eventPublisher;
        this.routeReceiptRepository = routeReceiptRepository;
        this.integrationRouteRepository = integrationRouteRepository;
    }

    public Optional<RouteReceipt> find(String id) {
        return unitOfWork.inTransaction(() -> findInTransaction(id));
    }

    public Optional<RouteReceipt> findInTransaction(String id) {
        return routeReceiptRepository.find(id);
    }

    /** Leaves the document to the next run; the caller has locked the route. */
    public RouteReceipt queue(IntegrationRoute route, RouteDocument document) {
        if (routeReceiptRepository.countQueued(route.id()) >= QUEUED_MAX) {
            throw new IntegrationRouteException("routes.queue-full", QUEUED_MAX);
        }
        return replace(route, document, RouteDocumentResult.of(RouteDocumentResult.State.QUEUED, 0, List.of()));
    }

    /** Some of the route's receipts in this state. */
    public List<RouteReceipt> inState(IntegrationRoute route, RouteDocumentResult.State state) {
        return unitOfWork.inTransaction(() -> routeReceiptRepository.inState(route.id(), state));
    }

    /** Some that are open, and some of EPCIS documents that may have gone on since. */
    public List<RouteReceipt> unsettled(IntegrationRoute route) {
        return unitOfWork.inTransaction(() -> routeReceiptRepository.unsettled(route.id()));
    }

    public RouteReceipt issue(IntegrationRoute route, RouteDocument document, RouteDocumentResult outcome) {
        return unitOfWork.inTransaction(() -> issue(route, document, () -> outcome));
    }

    /** Does the work unless the document has its answer; work and receipt are one transaction, which must begin with this call. */
    public RouteReceipt issue(IntegrationRoute route, RouteDocument document, Supplier<RouteDocumentResult> work) {
        integrationRouteRepository.lock(route.id());
        return routeReceiptRepository
                .find(document.id())
                .filter(earlier -> earlier.answers(document))
                .orElseGet(() -> replace(route, document, work.get()));
    }

    /** Writes the receipt whether or not there is one; the caller has {@linkplain IntegrationRouteRepository#lock locked} the route. */
    public RouteReceipt replace(IntegrationRoute route, RouteDocument document, RouteDocumentResult outcome) {
        RouteReceipt receipt = new RouteReceipt(route.id(), document, outcome, unitOfWork.now());
        routeReceiptRepository.write(receipt);
        boolean rowsLeftOut = outcome.state() == RouteDocumentResult.State.RECORDED
                && outcome.faults().stream().anyMatch(fault -> fault.line() > 0);
        if (outcome.state() == RouteDocumentResult.State.FAILED || rowsLeftOut) {
            report(route, document.name(), outcome.faults());
        }
        return receipt;
    }

    /** @param document its name, or "" when the route itself fails */
    public void report(IntegrationRoute route, String document, List<IntegrationRouteFault> faults) {
        eventPublisher.publish(new IntegrationRouteFailedEvent(
                unitOfWork.newId(),
                route.id(),
                route.name(),
                document,
                faults.stream().map(IntegrationRouteFault::code).distinct().toList()));
    }
}
