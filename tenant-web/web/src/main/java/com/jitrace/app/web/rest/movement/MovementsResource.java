package com.jitrace.app.web.rest.movement;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.CorrectRecordCommand;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.movement.command.PackGoodsCommand;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.movement.command.ReturnGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.movement.command.SiteTransferCommand;
import com.jitrace.app.goods.movement.command.UnpackGoodsCommand;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.LastUserPlaceService;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.web.rest.PlaceFields;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.SubmissionAccepted;
import com.jitrace.app.web.rest.movement.MovementRequest.PackingRequest;
import com.jitrace.app.web.rest.movement.MovementRequest.ReleaseRequest;
import com.jitrace.app.web.rest.movement.MovementRequest.ReturnRequest;
import com.jitrace.app.web.rest.movement.MovementRequest.SaleRequest;
import com.jitrace.app.web.rest.movement.MovementRequest.ShipmentRequest;
import com.jitrace.app.web.rest.movement.MovementRequest.UnpackingRequest;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Movements of items: each request becomes one command. */
@Path("")
@Produces("application/json")
@Consumes("application/json")
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class MovementsResource {
    public record CorrectionRequest(
            @Schema(description = "The submission to take back")
            long submission,

            Optional<String> region,
            Optional<String> city)
            implements PlaceFields {}

    public record PackingAnswer(
            @Schema(description = "The id of the case or pallet")
            String unit,

            int items,
            List<Long> submissions) {}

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
    @Path("releases")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "releaseGoods", summary = "Release goods for sale")
    @RequestBody(content = @Content(example = """
            {"batch": "7F3KQ", "first": 0, "last": 99, "lot": "L-224"}
            """))
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response release(ReleaseRequest request, @BeanParam ResponseLanguage language) {
        movementService.requireRightToRelease();
        return movementResponses.of(
                movementService.record(
                        new ReleaseGoodsCommand(request.selection(), request.lot(), where(request)),
                        request.packValues()),
                request.codes(),
                language);
    }

    @POST
    @Path("shipments")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "shipGoods", summary = "Ship goods to a partner")
    @RequestBody(content = @Content(example = """
            {"unit": "340123450000000017", "to": "9c41d2a7b3e84f5a8c6d0e1f2a3b4c5d", "advice": {"order": "4500017",
            "despatch": "80012345", "lines": [{"gtin": "09506000134352", "lot": "L-224", "quantity": 24}]}}
            """))
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response ship(ShipmentRequest request, @BeanParam ResponseLanguage language) {
        return movementResponses.of(
                movementService.record(
                        new ShipGoodsCommand(request.selection(), new PartyId(request.to()), where(request))
                                .with(request.advice()
                                        .map(DespatchAdviceFields::read)
                                        .orElse(DespatchAdvice.NONE)),
                        request.packValues()),
                request.codes(),
                language);
    }

    @POST
    @Path("sales")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "sellGoods", summary = "Sell goods", description = """
            The region is required, because consumers see where an item was sold.

            `at` gives the time of the sale, as ISO 8601 or milliseconds since 1970, up to 90 days ago. If two \
            tills sell an item at the same moment, both may get 202. The chain then refuses one of the submissions \
            with `STATE`.

            A sale of stopped goods is refused, unless it was more than a minute ago. It is then recorded with the \
            finding `capture.sold-stopped`, or `capture.sold-recalled` for items that stay off the chain.\
            """)
    @RequestBody(content = @Content(example = """
            {"codes": ["7F3KQXSJM1BPHGQSPCDN"], "region": "DE-HH", "city": "Hamburg"}
            """))
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response sell(
            SaleRequest request,
            @BeanParam ResponseLanguage language,
            @Context HttpServletRequest http,
            @Context UriInfo address) {
        GoodsSelection goods = request.selection();
        PlaceInput where = where(request, request.site())
                .orElseThrow(() -> RequestValidation.refuse("PLACE", "A sale needs \"region\", for example DE-HH."));
        long now = clock.millis();
        Optional<Long> at = request.at().map(time -> RequestValidation.time(time, "at", siteService::zone, now));
        return movementResponses.of(
                movementService.sell(
                        new SellGoodsCommand(goods, where, at),
                        request.packValues(),
                        RestResponses.keyed(http, address, language.chosen())),
                request.codes(),
                language);
    }

    @POST
    @Path("transfers")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "transferGoods", summary = "Move goods to another own site")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response transfer(MovementRequest.TransferRequest request, @BeanParam ResponseLanguage language) {
        GoodsSelection goods = request.selection();
        PlaceInput to = where(request, request.site())
                .orElseThrow(() -> RequestValidation.refuse("PLACE", "A transfer needs \"site\" or \"region\"."));
        return movementResponses.of(
                movementService.record(new SiteTransferCommand(goods, to)), request.codes(), language);
    }

    @POST
    @Path("returns")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "returnGoods", summary = "Take back a sale")
    @RequestBody(content = @Content(example = """
            {"codes": ["7F3KQXSJM1BPHGQSPCDN"], "region": "DE-HH"}
            """))
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response takeBack(ReturnRequest request, @BeanParam ResponseLanguage language) {
        return movementResponses.of(
                movementService.record(
                        new ReturnGoodsCommand(request.selection(), where(request)), request.packValues()),
                request.codes(),
                language);
    }

    @POST
    @Path("packings")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "packGoods", summary = "Pack goods into a case or pallet")
    @RequestBody(content = @Content(example = """
            {"batch": "7F3KQ", "first": 0, "last": 23, "sscc": "340123450000000017"}
            """))
    @APIResponseSchema(value = PackingAnswer.class, responseCode = "202")
    public Response pack(PackingRequest request, @BeanParam ResponseLanguage language) {
        return packed(
                movementService.record(
                        new PackGoodsCommand(request.selection(), request.into(), request.sscc(), where(request))),
                request,
                language);
    }

    @POST
    @Path("unpackings")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "unpackGoods", summary = "Take goods out of a case or pallet")
    @APIResponseSchema(value = PackingAnswer.class, responseCode = "202")
    public Response unpack(UnpackingRequest request, @BeanParam ResponseLanguage language) {
        return packed(
                movementService.record(new UnpackGoodsCommand(request.selection(), request.from(), where(request))),
                request,
                language);
    }

    @POST
    @Path("corrections")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "correctRecord", summary = "Take back a recorded movement")
    @APIResponseSchema(value = CorrectionResponse.class, responseCode = "202")
    public Response correct(CorrectionRequest request, @BeanParam ResponseLanguage language) {
        RecordingResult outcome =
                movementService.record(new CorrectRecordCommand(request.submission(), where(request)));
        if (outcome instanceof RecordingResult.Waiting waiting) {
            List<String> leftOut =
                    waiting.leftOut().stream().map(ItemRangeOrUnit::toString).toList();
            return RestResponses.accepted(
                    new CorrectionResponse(waiting.outboxIds(), waiting.items(), leftOut),
                    waiting.outboxIds().getFirst());
        }
        return movementResponses.of(outcome, Optional.empty(), language);
    }

    /** The place that the request names, or else that of the caller's site. */
    private Optional<PlaceInput> where(PlaceFields request) {
        return request.where().or(lastUserPlaceService::ofOwnSite);
    }

    private Optional<PlaceInput> where(PlaceFields request, Optional<String> site) {
        return site.map(named -> lastUserPlaceService
                        .ofSite(named)
                        .orElseThrow(() ->
                                RequestValidation.refuse("PLACE", "The field \"site\" names none of your open sites.")))
                .or(() -> where(request));
    }

    private Response packed(RecordingResult outcome, MovementRequest request, ResponseLanguage language) {
        if (outcome instanceof RecordingResult.Waiting waiting) {
            long submission = waiting.outboxIds().getFirst();
            return RestResponses.accepted(
                    new PackingAnswer(waiting.unit().orElseThrow().id(), waiting.items(), List.of(submission)),
                    submission);
        }
        return movementResponses.of(outcome, request.codes(), language);
    }
}
