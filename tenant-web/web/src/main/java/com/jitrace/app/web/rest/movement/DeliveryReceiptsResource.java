package com.jitrace.app.web.rest.movement;

import com.jitrace.app.goods.delivery.DeliveryComparison;
import com.jitrace.app.goods.delivery.DeliveryReceiptService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReceiveGoodsCommand;
import com.jitrace.app.goods.outcome.IndustryPackFindingResponse;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.LastUserPlaceService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.movement.MovementRequest.ReceiptRequest;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Receiving deliveries, with or without counting them. */
@Path("")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class DeliveryReceiptsResource {
    public record ReceiptAnswer(
            List<Long> submissions,
            int items,

            @Schema(description = "With count: how many pieces were reported to the sender")
            Optional<Integer> reported,

            Optional<List<IndustryPackFindingResponse>> findings) {}

    public record DeliveryCount(
            @Schema(description = "The scanned codes and SSCCs")
            List<String> codes,

            Optional<List<String>> damaged,

            @Schema(description = "A despatch or order number; only its items can be missing")
            Optional<String> despatch) {}

    public record DeliveryDifferences(
            @Schema(description = "How many expected items were scanned")
            int there,

            List<DeliveryDifference> differences) {}

    public record DeliveryDifference(DeliveryComparison.Kind kind, String subject, int items) {}

    @Inject
    private MovementService movementService;

    @Inject
    private DeliveryReceiptService deliveryReceiptService;

    @Inject
    private MovementResponses movementResponses;

    @Inject
    private LastUserPlaceService lastUserPlaceService;

    @POST
    @Path("receipts")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "receiveGoods", summary = "Receive goods", description = """
            With `"count":true`, the codes are a count of the delivery, and `despatch` names its despatch. Items in \
            `damaged` and `missing` are reported to the sender. A case or pallet is received as a whole, and its \
            uncounted items are reported too.\
            """)
    @RequestBody(content = @Content(example = """
            {"unit": "340123450000000017", "region": "DE-HH", "city": "Hamburg"}
            """))
    @APIResponse(responseCode = "202", content = @Content(schema = @Schema(implementation = ReceiptAnswer.class)))
    @APIResponse(
            responseCode = "200",
            description = "Pieces were only reported, and nothing is sent to the chain",
            content = @Content(schema = @Schema(implementation = ReceiptAnswer.class)))
    public Response receive(ReceiptRequest request, @BeanParam ResponseLanguage language) {
        if (request.count().isEmpty()) {
            return switch (movementService.record(
                    new ReceiveGoodsCommand(request.selection(), request.where().or(lastUserPlaceService::ofOwnSite)),
                    request.packValues())) {
                case RecordingResult.Waiting waiting ->
                    received(new ReceiptAnswer(
                            waiting.outboxIds(),
                            waiting.items(),
                            Optional.empty(),
                            IndustryPackFindingResponse.of(waiting, language.chosen())));
                case RecordingResult.NotRecorded refused -> movementResponses.of(refused, request.codes(), language);
            };
        }
        if (!request.packValues().isEmpty()) {
            throw RequestValidation.wrongForm("attributes", "left out in a counted receipt");
        }
        DeliveryReceiptService.Count count = new DeliveryReceiptService.Count(
                RequestValidation.texts(request.codes(), "codes"),
                request.damaged().orElse(List.of()),
                request.missing().orElse(List.of()),
                request.observe().orElse(false),
                request.despatch().orElse(""));
        return switch (deliveryReceiptService.receive(
                count, request.where().or(lastUserPlaceService::ofOwnSiteForAnyBrand))) {
            case DeliveryReceiptService.Received received ->
                received(new ReceiptAnswer(
                        received.outboxIds(), received.items(), Optional.of(received.reported()), Optional.empty()));
            case DeliveryReceiptService.NotReceived refused ->
                movementResponses.of(new RecordingResult.NotRecorded(refused.refusals()), request.codes(), language);
        };
    }

    private static Response received(ReceiptAnswer answer) {
        return answer.submissions().isEmpty()
                ? Response.ok(answer).build()
                : RestResponses.accepted(answer, answer.submissions().getFirst());
    }

    @POST
    @Path("receipts/comparisons")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(
            operationId = "compareDelivery",
            summary = "Compare a delivery with what was shipped",
            description = "Records nothing.")
    public DeliveryDifferences compare(DeliveryCount request) {
        DeliveryComparison comparison = deliveryReceiptService
                .compare(
                        request.codes(),
                        request.damaged().orElse(List.of()),
                        request.despatch().orElse(""))
                .orElseThrow(() -> RequestValidation.wrongForm("despatch", "the number or id of one despatch to you"));
        return new DeliveryDifferences(
                comparison.count(),
                comparison.differences().stream()
                        .map(one -> new DeliveryDifference(one.kind(), one.subject(), one.items()))
                        .toList());
    }
}
