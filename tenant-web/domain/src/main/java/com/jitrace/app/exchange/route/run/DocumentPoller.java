package com.jitrace.app.exchange.route.run;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteJson;
import com.jitrace.app.exchange.route.IntegrationRouteRepository;
import com.jitrace.app.exchange.route.intake.ConnectorDocumentIntake;
import com.jitrace.app.exchange.route.transport.RouteHttpClient;
import com.jitrace.app.organisation.site.SiteFinder;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.spi.connector.PollConnector;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Reads one page of another system's new documents. The progress moves after they have their receipts. */
@ApplicationScoped
class DocumentPoller {
    private final UnitOfWork unitOfWork;
    private final RouteHttpClient routeHttpClient;
    private final ConnectorDocumentIntake connectorDocumentIntake;
    private final IntegrationRouteRepository integrationRouteRepository;
    private final SiteFinder siteFinder;

    @Inject
    DocumentPoller(
            UnitOfWork unitOfWork,
            RouteHttpClient routeHttpClient,
            ConnectorDocumentIntake connectorDocumentIntake,
            IntegrationRouteRepository integrationRouteRepository,
            SiteFinder siteFinder) {
        this.unitOfWork = unitOfWork;
        this.routeHttpClient = routeHttpClient;
        this.connectorDocumentIntake = connectorDocumentIntake;
        this.integrationRouteRepository = integrationRouteRepository;
        this.siteFinder = siteFinder;
    }

    /** Returns whether there are more pages. */
    boolean poll(IntegrationRoute route) {
        RoutePollCursor progress = RoutePollCursor.of(route, unitOfWork.readOnly(siteFinder::zone));
        long askedAt = unitOfWork.now();
        PollConnector.PollPage page = routeHttpClient.converse(route, PollConnector.class, progress::nextPage);
        page.documents().forEach(document -> connectorDocumentIntake.take(route, document, ""));
        RoutePollCursor next = progress.after(page, askedAt);
        return unitOfWork.inTransaction(() -> {
            integrationRouteRepository.keepProgress(route, IntegrationRouteJson.write(next));
            return next.offset() > 0;
        });
    }
}
