package com.jitrace.app.web.rest.movement;

import com.jitrace.app.goods.delivery.DamagedOrMissingPieces;
import com.jitrace.app.goods.delivery.DeliveryDiscrepancyDecision;
import com.jitrace.app.goods.delivery.DiscrepancySettlementService;
import com.jitrace.app.goods.delivery.ReportedPieceState;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.PlaceFields;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Reports of damaged and missing pieces for both sides of a delivery, and decisions about them. */
@Path("receipts/reports")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class DeliveryReportsResource {
    public record DeliveryReport(
            String report,
            String kind,

            @Schema(description = "Whether the caller sent the report")
            boolean sentByUs,

            String partner,
            String batch,
            int first,
            int last,
            int count,
            String unit,
            ReportedPieceState state,
            boolean open,
            boolean askedBack,

            @Schema(description = "Whether a decision is on its way to the chain")
            boolean recording,

            @Schema(description = "What the caller can decide now")
            List<DeliveryDiscrepancyDecision> decisions,

            @Schema(description = "Milliseconds since 1970") long time) {
        static DeliveryReport of(DamagedOrMissingPieces line) {
            return new DeliveryReport(
                    line.report(),
                    line.kind(),
                    line.byUs(),
                    line.partner().value(),
                    line.ref().value(),
                    line.first(),
                    line.last(),
                    line.count(),
                    line.unit(),
                    line.state(),
                    line.state().isOpen(),
                    line.askedBack(),
                    line.recording(),
                    List.copyOf(line.decisions()),
                    line.reportedAt());
        }
    }

    public record SettlementRequest(
            String report,

            @Schema(description = "One of the report's decisions")
            String decision,

            Optional<String> region,
            Optional<String> city)
            implements PlaceFields {}

    public record SettlementAnswer(DeliveryDiscrepancyDecision done, int items, List<Long> submissions) {}

    @Inject
    private DiscrepancySettlementService discrepancySettlementService;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
    @Operation(
            operationId = "listDeliveryReports",
            summary = "List missing and damaged pieces",
            description =
                    "Open reports come first. A report can have several rows; `offset` and `limit` count reports.")
    @APIResponseSchema(value = DeliveryReport[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        List<List<DamagedOrMissingPieces>> reports =
                slice.read(DiscrepancySettlementService.REPORTS_MAX, discrepancySettlementService::list);
        return slice.answer(
                DiscrepancySettlementService.REPORTS_MAX,
                reports.stream().flatMap(List::stream).map(DeliveryReport::of).toList(),
                reports.size());
    }

    @POST
    @Path("decisions")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "settleDeliveryReport", summary = "Decide about missing or damaged pieces")
    @APIResponseSchema(value = SettlementAnswer.class, responseCode = "200")
    public Response decide(SettlementRequest request) {
        String named = request.decision().toUpperCase(Locale.ROOT);
        DeliveryDiscrepancyDecision decision = Arrays.stream(DeliveryDiscrepancyDecision.values())
                .filter(one -> one.name().equals(named))
                .findFirst()
                .orElseThrow(() -> RequestValidation.wrongForm(
                        "decision", "one of " + Arrays.toString(DeliveryDiscrepancyDecision.values())));
        return switch (discrepancySettlementService.settle(request.report(), decision, request.where())) {
            case DiscrepancySettlementService.Settled settled ->
                Response.ok(new SettlementAnswer(settled.done(), settled.items(), settled.outboxIds()))
                        .build();
            case DiscrepancySettlementService.NotSettled not
            when not.code().equals(DiscrepancySettlementService.UNKNOWN) -> throw RequestValidation.notFound();
            case DiscrepancySettlementService.NotSettled not ->
                RestResponses.refused(
                        "NOT_DECIDED",
                        "Nothing was decided",
                        List.of(RestResponses.Fault.of(not.refusal().subject(), not.refusal())));
        };
    }
}
