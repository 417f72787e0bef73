package com.jitrace.app.web.rest.purchasing;

import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.purchasing.PartReturnService;
import com.jitrace.app.supply.receiving.GateReturnService;
import com.jitrace.app.web.rest.PlaceFields;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.SubmissionAccepted;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Parts that go back from a gate: the manufacturer sends them, the supplier records their arrival. */
@Path("part-returns")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed(Role.SUPPLIER)
public class PartReturnsResource {
    public record PartReturnRequest(
            @Schema(description = "From /quarantined-goods: a part like 7F3KQ/12, or the id of a unit")
            String goods,

            @Schema(description = "The reason, 1 to 300 characters, which the supplier reads")
            String words) {}

    public record ReturnedParts(
            @Schema(description = "How many go back") int parts) {}

    public record PartReturn(
            String id,
            @Schema(description = "The manufacturer's name") String manufacturer,
            @Schema(description = "The part number's name") String part,

            @Schema(description = "The part like 7F3KQ/12, or the unit's SSCC or id")
            String label,

            int parts,

            @Schema(description = "The manufacturer's reason")
            String words) {}

    public record PartReturnReceiptRequest(Optional<String> region, Optional<String> city) implements PlaceFields {}

    @Inject
    private GateReturnService gateReturnService;

    @Inject
    private PartReturnService partReturnService;

    @POST
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(
            operationId = "returnParts",
            summary = "Send parts back to their supplier",
            description =
                    "For goods that lie at a gate. The decision is stored at once and then goes to the chain; it is listed at /gates/{gate}/scans with the reason SENT_BACK.")
    @APIResponseSchema(value = ReturnedParts.class, responseCode = "200")
    public Response sendBack(PartReturnRequest request) {
        return switch (gateReturnService.sendBack(request.goods(), request.words())) {
            case GateReturnService.Cleared cleared ->
                Response.ok(new ReturnedParts(cleared.out())).build();
            case GateReturnService.NotCleared not
            when not.code().equals("receiving.not-lying") -> throw RequestValidation.notFound();
            case GateReturnService.NotCleared not ->
                RestResponses.refused(
                        "NOT_DONE",
                        "Nothing was changed",
                        List.of(RestResponses.Fault.of(request.goods(), not.refusal())));
        };
    }

    @GET
    @Operation(operationId = "listPartReturns", summary = "List the returns on their way to a supplier")
    public List<PartReturn> coming() {
        return partReturnService.coming().stream()
                .map(one ->
                        new PartReturn(one.id(), one.customer(), one.part(), one.label(), one.pieces(), one.words()))
                .toList();
    }

    @POST
    @Path("{id}/receipts")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(
            operationId = "receivePartReturn",
            summary = "Record that returned parts arrived",
            description = "The supplier needs the act receive.")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response arrived(@PathParam("id") String id, PartReturnReceiptRequest request) {
        RecordingResult recorded = partReturnService.arrived(id, request.where());
        if (recorded instanceof RecordingResult.NotRecorded not
                && not.refusals().stream().anyMatch(refusal -> refusal.code().equals("purchasing.no-parcel"))) {
            throw RequestValidation.notFound();
        }
        return RestResponses.recorded(recorded);
    }
}
