package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.organisation.upkeep.Term;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Gives each document of the current user's organisation one receipt, and publishes those that need a person. */
@ApplicationScoped
public class RouteReceipts {
    private static final int QUEUED_MAX = 10_000;

    private final UnitOfWork unitOfWork;
    private final Events events;

    @Inject
    RouteReceipts(UnitOfWork unitOfWork, Events events) {
        this.unitOfWork = unitOfWork;
        this.events = events;
    }

    public Optional<RouteReceipt> find(String id) {
        return unitOfWork.inOwnDatabase(session -> find(session, id));
    }

    public Optional<RouteReceipt> find(Session session, String id) {
        return new RouteReceiptRepository(session).find(id);
    }

    /** Leaves the document to the next run; the caller has locked the route. */
    public RouteReceipt queue(Session session, Route route, RouteDocument document) {
        if (Sql.of("SELECT COUNT(*) FROM route_receipt WHERE route_id = ? AND state = 'QUEUED'", route.id())
                        .number(session)
                >= QUEUED_MAX) {
            throw new RouteFailure("routes.queue-full", QUEUED_MAX);
        }
        return replace(session, route, document, DocumentOutcome.of(DocumentOutcome.State.QUEUED, 0, List.of()));
    }

    /** Some of the route's receipts in this state. */
    public List<RouteReceipt> inState(Route route, DocumentOutcome.State state) {
        return unitOfWork.inOwnDatabase(session ->
                new RouteReceiptRepository(session).list(Sql.of("route_id = ? AND state = ?", route.id(), state.name()), 0));
    }

    /** Some that are open, and some of EPCIS documents that may have gone on since. */
    public List<RouteReceipt> unsettled(Route route) {
        return unitOfWork.inOwnDatabase(session -> Stream.of(
                        "state IN ('QUEUED', 'PENDING')", "state = 'WAITING'", "state = 'FAILED' AND capture <> ''")
                .flatMap(condition ->
                        new RouteReceiptRepository(session).list(Sql.of("route_id = ? AND " + condition, route.id()), 0).stream())
                .toList());
    }

    public RouteReceipt issue(Route route, RouteDocument document, DocumentOutcome outcome) {
        return unitOfWork.inOwnDatabase(session -> issue(session, route, document, () -> outcome));
    }

    /** Does the work unless the document has its answer; work and receipt are one transaction, which must begin with this call. */
    public RouteReceipt issue(Session session, Route route, RouteDocument document, Supplier<DocumentOutcome> work) {
        new RouteRepository(session).lock(route.id());
        return new RouteReceiptRepository(session)
                .find(document.id())
                .filter(earlier -> earlier.answers(document))
                .orElseGet(() -> replace(session, route, document, work.get()));
    }

    /** Writes the receipt whether or not there is one; the caller has {@linkplain RouteRepository#lock locked} the route. */
    public RouteReceipt replace(Session session, Route route, RouteDocument document, DocumentOutcome outcome) {
        RouteReceipt receipt = new RouteReceipt(route.id(), document, outcome, unitOfWork.now());
        new RouteReceiptRepository(session).write(receipt);
        boolean rowsLeftOut = outcome.state() == DocumentOutcome.State.RECORDED
                && outcome.faults().stream().anyMatch(fault -> fault.line() > 0);
        if (outcome.state() == DocumentOutcome.State.FAILED || rowsLeftOut) {
            report(session, route, document.name(), outcome.faults());
        }
        return receipt;
    }

    /** @param document its name, or "" when the route itself fails */
    public void report(Session session, Route route, String document, List<RouteFault> faults) {
        events.publish(
                session,
                new ExchangeFailed(
                        unitOfWork.newId(),
                        route.id(),
                        route.name(),
                        document,
                        faults.stream().map(RouteFault::code).distinct().toList()));
    }

    @Produces
    static Term term() {
        return new Term("route_receipt", List.of("id"), "changed_at", "TRUE", RouteReceipt.KEPT);
    }
}
