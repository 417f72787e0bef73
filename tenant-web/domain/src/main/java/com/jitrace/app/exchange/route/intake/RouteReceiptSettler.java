package com.jitrace.app.exchange.route.intake;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteRepository;
import com.jitrace.app.exchange.route.RouteDocumentResult;
import com.jitrace.app.exchange.route.RouteReceipt;
import com.jitrace.app.exchange.route.RouteReceiptService;
import com.jitrace.app.exchange.route.goods.SubmissionResultReader;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Brings open receipts to their end: a receipt says "recorded" only when the chain has certified all of its document. */
@ApplicationScoped
public class RouteReceiptSettler {
    private final UnitOfWork unitOfWork;
    private final RouteReceiptService routeReceiptService;
    private final SubmissionResultReader submissionResultReader;
    private final EpcisIntake epcis;
    private final ConnectorDocumentIntake connectorDocumentIntake;
    private final RouteTableIntake routeTableIntake;
    private final IntegrationRouteRepository integrationRouteRepository;

    @Inject
    RouteReceiptSettler(
            UnitOfWork unitOfWork,
            RouteReceiptService routeReceiptService,
            SubmissionResultReader submissionResultReader,
            EpcisIntake epcis,
            ConnectorDocumentIntake connectorDocumentIntake,
            RouteTableIntake routeTableIntake,
            IntegrationRouteRepository integrationRouteRepository) {
        this.routeTableIntake = routeTableIntake;
        this.unitOfWork = unitOfWork;
        this.routeReceiptService = routeReceiptService;
        this.submissionResultReader = submissionResultReader;
        this.epcis = epcis;
        this.connectorDocumentIntake = connectorDocumentIntake;
        this.integrationRouteRepository = integrationRouteRepository;
    }

    /** False if it found nothing to do; otherwise there may be more. */
    public boolean settle(IntegrationRoute route) {
        boolean any = connectorDocumentIntake.retryQueued(route);
        for (RouteReceipt receipt : routeReceiptService.unsettled(route)) {
            RouteDocumentResult outcome = next(route, receipt);
            if (outcome.state() != receipt.outcome().state()) {
                any = true;
                unitOfWork.inTransaction(() -> {
                    integrationRouteRepository.lock(route.id());
                    return routeReceiptService.replace(route, receipt.document(), outcome);
                });
            }
        }
        return any;
    }

    public boolean hasPending(IntegrationRoute route) {
        return !routeReceiptService
                .inState(route, RouteDocumentResult.State.PENDING)
                .isEmpty();
    }

    private RouteDocumentResult next(IntegrationRoute route, RouteReceipt receipt) {
        RouteDocumentResult outcome = receipt.outcome();
        if (outcome.state() != RouteDocumentResult.State.QUEUED) {
            return look(outcome);
        } else if (!outcome.capture().isEmpty()) {
            return epcis.runAgain(outcome.capture());
        }
        return receipt.document().isFile()
                ? routeTableIntake.runAgain(route, receipt.document().content())
                : outcome;
    }

    private RouteDocumentResult look(RouteDocumentResult pending) {
        if (!pending.capture().isEmpty()) {
            return epcis.look(pending.capture());
        }
        return submissionResultReader
                .decided(pending.submissions())
                .map(refusals -> refusals.isEmpty()
                        ? new RouteDocumentResult(
                                RouteDocumentResult.State.RECORDED,
                                pending.count(),
                                pending.submissions(),
                                "",
                                pending.faults())
                        : new RouteDocumentResult(
                                RouteDocumentResult.State.FAILED, 0, pending.submissions(), "", refusals))
                .orElse(pending);
    }
}
