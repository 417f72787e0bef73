package com.jitrace.app.web.rest.movement;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.MovementOnBehalfCommand;
import com.jitrace.app.goods.movement.command.ReceiveGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.recording.LastUserPlaceService;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.SubmissionAccepted;
import com.jitrace.app.web.rest.movement.MovementRequest.PartnerSaleRequest;
import com.jitrace.app.web.rest.movement.MovementRequest.ReturnRequest;
import com.jitrace.app.web.rest.movement.MovementRequest.ShipmentRequest;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The steps that a brand records for partners that record nothing. */
@Path("")
@Produces("application/json")
@Consumes("application/json")
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class MovementsOnBehalfResource {
    @Inject
    private MovementService movementService;

    @Inject
    private MovementResponses movementResponses;

    @Inject
    private Clock clock;

    @Inject
    private SiteService siteService;

    @Inject
    private LastUserPlaceService lastUserPlaceService;

    @POST
    @Path("partner-returns")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(
            operationId = "returnFromPartner",
            summary = "Take goods back from a partner that records nothing",
            description = """
            - Goods of a partner that records its own steps are refused with `capture.partner-records`. An ordinary \
            shipment of shipped goods stays refused, so a case that is scanned twice is noticed.
            - On the chain, the brand orders the shipment (`ship` with `from`). For a return or a sale it ships to \
            itself and receives; the consumer's page shows that as one step.
            - Nothing can be taken off a pallet in transit, so such a case is taken back and packed anew under its \
            old number. It stays in the pallet's list as an empty case.\
            """)
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response takeBack(ReturnRequest request, @BeanParam ResponseLanguage language) {
        return record(
                new ReceiveGoodsCommand(request.selection(), request.where().or(lastUserPlaceService::ofOwnSite)),
                request,
                request.packValues(),
                language);
    }

    @POST
    @Path("partner-transfers")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "transferFromPartner", summary = "Hand such a partner's goods on to another")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response transfer(ShipmentRequest request, @BeanParam ResponseLanguage language) {
        ShipGoodsCommand shipment = new ShipGoodsCommand(
                        request.selection(), new PartyId(request.to()), request.where())
                .with(request.advice().map(DespatchAdviceFields::read).orElse(DespatchAdvice.NONE));
        return record(shipment, request, request.packValues(), language);
    }

    @POST
    @Path("partner-sales")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "reportPartnerSale", summary = "Record a sale that such a partner has reported")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response sell(PartnerSaleRequest request, @BeanParam ResponseLanguage language) {
        PlaceInput where = request.where()
                .orElseThrow(() -> RequestValidation.refuse("PLACE", "A sale needs \"region\", for example DE-HH."));
        Optional<Long> at =
                request.at().map(time -> RequestValidation.time(time, "at", siteService::zone, clock.millis()));
        return record(new SellGoodsCommand(request.selection(), where, at), request, request.packValues(), language);
    }

    private Response record(
            MovementCommand step, MovementRequest request, Map<String, String> values, ResponseLanguage language) {
        return movementResponses.of(
                movementService.record(new MovementOnBehalfCommand(step), values), request.codes(), language);
    }
}
