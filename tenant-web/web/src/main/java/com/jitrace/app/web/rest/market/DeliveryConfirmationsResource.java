package com.jitrace.app.web.rest.market;

import com.jitrace.app.goods.arrival.DeliveryConfirmationService;
import com.jitrace.app.goods.arrival.LotReceiverQueries;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** What the signed-in brand knows of deliveries that their receivers do not record. */
@Path("arrivals")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class DeliveryConfirmationsResource {
    public record ArrivalRequest(
            @Schema(description = "The receiver's party") String partner,

            @Schema(description = "Only the goods of this batch")
            Optional<String> batch) {}

    public record ArrivalAnswer(long items) {}

    public record SilenceRequest(
            @Schema(description = "Its party") String partner,

            @Schema(description = "Whether no receipts are expected from it")
            boolean silent) {}

    public record LotShipmentAnswer(
            String party,
            String receiver,
            @Schema(description = "Milliseconds since 1970") long shippedAt,
            long items,
            @Schema(description = "Its number, or empty") String order,
            @Schema(description = "Its number, or empty") String despatch) {}

    @Inject
    private DeliveryConfirmationService deliveryConfirmationService;

    @Inject
    private LotReceiverQueries lotReceiverQueries;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(
            operationId = "listLotReceivers",
            summary = "List who received a lot",
            description = "The 500 largest shipments.")
    public List<LotShipmentAnswer> ofLot(
            @QueryParam("lot") @Parameter(required = true, description = "The lot's id or label") @Nullable
                    String lot) {
        return lotReceiverQueries.of(RequestValidation.text(Optional.ofNullable(lot), "lot")).stream()
                .map(one -> new LotShipmentAnswer(
                        one.party().value(), one.receiver(), one.shippedAt(), one.items(), one.order(), one.despatch()))
                .toList();
    }

    @POST
    @Consumes("application/json")
    @Operation(operationId = "confirmDelivery", summary = "Confirm that shipments have reached a partner")
    public ArrivalAnswer confirm(ArrivalRequest request) {
        return deliveryConfirmationService
                .confirm(
                        new PartyId(request.partner()),
                        new BatchRef(request.batch().orElse("")))
                .map(ArrivalAnswer::new)
                .orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Path("silent-partners")
    @Consumes("application/json")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @Operation(operationId = "setPartnerSilent", summary = "Say whether a partner has stopped recording")
    @APIResponse(responseCode = "204", description = "Stored")
    public Response silence(SilenceRequest request) {
        if (!deliveryConfirmationService.setSilent(new PartyId(request.partner()), request.silent())) {
            throw RequestValidation.notFound();
        }
        return Response.noContent().build();
    }
}
