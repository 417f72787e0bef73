package com.jitrace.app.web.rest.route;

import com.jitrace.app.exchange.route.RouteDocumentResult;
import com.jitrace.app.exchange.route.RouteReceipt;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** What became of a file or document. */
@Schema(name = "RouteReceiptAnswer")
public record RouteReceiptResponse(
        String id,
        String name,
        RouteDocumentResult.State state,

        @Schema(description = "Items; for EPCIS events, for an outgoing table rows")
        int count,

        List<Long> submissions,

        @Schema(description = "Why it failed, or what was left out")
        List<RouteFaultResponse> faults,

        long changedAt) {
    static RouteReceiptResponse of(RouteReceipt receipt) {
        RouteDocumentResult outcome = receipt.outcome();
        return new RouteReceiptResponse(
                receipt.document().id(),
                receipt.document().name(),
                outcome.state(),
                outcome.count(),
                outcome.submissions(),
                RouteFaultResponse.of(outcome.faults()),
                receipt.changedAt());
    }
}
