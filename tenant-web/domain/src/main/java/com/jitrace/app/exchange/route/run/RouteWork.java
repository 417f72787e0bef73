package com.jitrace.app.exchange.route.run;

import com.jitrace.app.exchange.route.Route;
import com.jitrace.app.exchange.route.RouteKind;
import com.jitrace.app.exchange.route.RoutePauses;
import com.jitrace.app.exchange.route.RoutePlace;
import com.jitrace.app.exchange.route.export.SendingFiles;
import com.jitrace.app.exchange.route.intake.SettlingReceipts;
import com.jitrace.app.exchange.route.order.SendingLinks;
import com.jitrace.app.organisation.upkeep.Chore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;

/** One run of a route. It does a bounded piece of work, so that other routes get their turn. */
@ApplicationScoped
class RouteWork {
    private final SettlingReceipts receipts;
    private final SendingLinks links;
    private final CollectingFiles incoming;
    private final PollingDocuments polling;
    private final SendingFiles outgoing;
    private final Clock clock;

    @Inject
    RouteWork(
            SettlingReceipts receipts,
            SendingLinks links,
            CollectingFiles incoming,
            PollingDocuments polling,
            SendingFiles outgoing,
            Clock clock) {
        this.receipts = receipts;
        this.links = links;
        this.incoming = incoming;
        this.polling = polling;
        this.outgoing = outgoing;
        this.clock = clock;
    }

    /** Returns when it has work again, apart from its schedule; {@link Chore#NEVER} if it knows of none. */
    long run(Route route, RouteKind kind) {
        if (kind.isOutgoing()) {
            return outgoing.sendNext(route, kind) ? clock.millis() : Chore.NEVER;
        }
        boolean more = receipts.settle(route);
        long linksAt = kind.work() == RouteKind.Work.ORDERS ? links.run(route) : Chore.NEVER;
        boolean filesWait = (route.place() == RoutePlace.FOLDER || route.place() == RoutePlace.SFTP)
                && incoming.collect(route, kind);
        more |= route.polls() && polling.poll(route);
        long now = clock.millis();
        if (more || linksAt <= now) {
            return now;
        }
        return filesWait || receipts.hasPending(route) ? RoutePauses.soon(now) : linksAt;
    }
}
