package com.jitrace.app.exchange.route.run;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteKind;
import com.jitrace.app.exchange.route.RouteRetrySchedule;
import com.jitrace.app.exchange.route.RouteTransportKind;
import com.jitrace.app.exchange.route.export.OutgoingFileSender;
import com.jitrace.app.exchange.route.intake.RouteReceiptSettler;
import com.jitrace.app.exchange.route.order.BuyerLinkSender;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;

/** One run of a route. It does a bounded piece of work, so that other routes get their turn. */
@ApplicationScoped
class IntegrationRouteRunner {
    private final RouteReceiptSettler routeReceiptSettler;
    private final BuyerLinkSender buyerLinkSender;
    private final IncomingFileCollector incomingFileCollector;
    private final DocumentPoller documentPoller;
    private final OutgoingFileSender outgoingFileSender;
    private final Clock clock;

    @Inject
    IntegrationRouteRunner(
            RouteReceiptSettler routeReceiptSettler,
            BuyerLinkSender buyerLinkSender,
            IncomingFileCollector incomingFileCollector,
            DocumentPoller documentPoller,
            OutgoingFileSender outgoingFileSender,
            Clock clock) {
        this.routeReceiptSettler = routeReceiptSettler;
        this.buyerLinkSender = buyerLinkSender;
        this.incomingFileCollector = incomingFileCollector;
        this.documentPoller = documentPoller;
        this.outgoingFileSender = outgoingFileSender;
        this.clock = clock;
    }

    /** Returns when it has work again, apart from its schedule; {@link ScheduledTask#NEVER} if it knows of none. */
    long run(IntegrationRoute route, IntegrationRouteKind kind) {
        if (kind.isOutgoing()) {
            return outgoingFileSender.sendNext(route, kind) ? clock.millis() : ScheduledTask.NEVER;
        }
        boolean more = routeReceiptSettler.settle(route);
        long linksAt =
                kind.work() == IntegrationRouteKind.Work.ORDERS ? buyerLinkSender.run(route) : ScheduledTask.NEVER;
        boolean filesWait = (route.place() == RouteTransportKind.FOLDER || route.place() == RouteTransportKind.SFTP)
                && incomingFileCollector.collect(route, kind);
        more |= route.polls() && documentPoller.poll(route);
        long now = clock.millis();
        if (more || linksAt <= now) {
            return now;
        }
        return filesWait || routeReceiptSettler.hasPending(route) ? RouteRetrySchedule.soon(now) : linksAt;
    }
}
