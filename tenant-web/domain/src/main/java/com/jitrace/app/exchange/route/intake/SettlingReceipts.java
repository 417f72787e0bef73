package com.jitrace.app.exchange.route.intake;

import com.jitrace.app.exchange.route.DocumentOutcome;
import com.jitrace.app.exchange.route.Route;
import com.jitrace.app.exchange.route.RouteReceipt;
import com.jitrace.app.exchange.route.RouteReceipts;
import com.jitrace.app.exchange.route.RouteRepository;
import com.jitrace.app.exchange.route.goods.SubmissionOutcomes;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Brings open receipts to their end: a receipt says "recorded" only when the chain has certified all of its document. */
@ApplicationScoped
public class SettlingReceipts {
    private final UnitOfWork unitOfWork;
    private final RouteReceipts receipts;
    private final SubmissionOutcomes submissions;
    private final EpcisIntake epcis;
    private final DocumentIntake documents;
    private final TableIntake tables;
    private final RouteRepository routeRepository;

    @Inject
    SettlingReceipts(
            UnitOfWork unitOfWork,
            RouteReceipts receipts,
            SubmissionOutcomes submissions,
            EpcisIntake epcis,
            DocumentIntake documents,
            TableIntake tables,
            RouteRepository routeRepository) {
        this.tables = tables;
        this.unitOfWork = unitOfWork;
        this.receipts = receipts;
        this.submissions = submissions;
        this.epcis = epcis;
        this.documents = documents;
        this.routeRepository = routeRepository;
    }

    /** False if it found nothing to do; otherwise there may be more. */
    public boolean settle(Route route) {
        boolean any = documents.retryQueued(route);
        for (RouteReceipt receipt : receipts.unsettled(route)) {
            DocumentOutcome outcome = next(route, receipt);
            if (outcome.state() != receipt.outcome().state()) {
                any = true;
                unitOfWork.inTransaction(() -> {
                    routeRepository.lock(route.id());
                    return receipts.replace(route, receipt.document(), outcome);
                });
            }
        }
        return any;
    }

    public boolean hasPending(Route route) {
        return !receipts.inState(route, DocumentOutcome.State.PENDING).isEmpty();
    }

    private DocumentOutcome next(Route route, RouteReceipt receipt) {
        DocumentOutcome outcome = receipt.outcome();
        if (outcome.state() != DocumentOutcome.State.QUEUED) {
            return look(outcome);
        } else if (!outcome.capture().isEmpty()) {
            return epcis.runAgain(outcome.capture());
        }
        return receipt.document().isFile()
                ? tables.runAgain(route, receipt.document().content())
                : outcome;
    }

    private DocumentOutcome look(DocumentOutcome pending) {
        if (!pending.capture().isEmpty()) {
            return epcis.look(pending.capture());
        }
        return submissions
                .decided(pending.submissions())
                .map(refusals -> refusals.isEmpty()
                        ? new DocumentOutcome(
                                DocumentOutcome.State.RECORDED,
                                pending.count(),
                                pending.submissions(),
                                "",
                                pending.faults())
                        : new DocumentOutcome(DocumentOutcome.State.FAILED, 0, pending.submissions(), "", refusals))
                .orElse(pending);
    }
}
