package com.jitrace.app.web.rest.gate;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.receiving.PartHoldService;
import com.jitrace.app.supply.trace.LotChoice;
import com.jitrace.app.supply.trace.TraceOrigin;
import com.jitrace.app.supply.trace.TraceService;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RequestWithAlternatives;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.assembly.UnnamedGoodsResponses;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Parts that must not be used until the hold is lifted. */
@Path("holds")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
public class PartHoldsResource {
    public record HoldRequest(
            @Schema(
                    description =
                            "The id or number of a lot, a heat's number, or a choice from the refusal SEVERAL_LOTS")
            Optional<String> lot,

            @Schema(description = "Without lot: a batch, with first and last")
            Optional<String> batch,

            @Schema(description = "The first item, counted from 0")
            Optional<Integer> first,

            Optional<Integer> last,
            @Schema(description = "1 to 300 characters") String reason)
            implements RequestWithAlternatives {
        @Override
        public Set<String> unused(Set<String> sent) {
            return sent.contains("lot") ? Set.of("batch", "first", "last") : Set.of();
        }

        PartHold.Target items() {
            return PartHold.Target.ofItems(
                    new BatchRef(RequestValidation.text(batch, "batch")),
                    RequestValidation.whole(first, "first"),
                    RequestValidation.whole(last, "last"));
        }
    }

    public record PlacedHold(
            @Schema(description = "Its id, or the first of several")
            String hold,

            @Schema(description = "All ids: a number can mean several lots or ranges of items")
            List<String> holds) {}

    public record HoldAnswer(
            String id,

            @Schema(enumeration = {PartHold.LOT, PartHold.ITEMS})
            String scope,

            @Schema(description = "The lot's id, or the batch")
            String target,

            @Schema(description = "0 for a lot") int first,
            @Schema(description = "2147483647 for a lot") int last,
            String reason,

            @Schema(description = "The name of the person who placed it")
            String by,

            @Schema(description = "Milliseconds since 1970") long at) {
        static HoldAnswer of(PartHold hold) {
            PartHold.Target target = hold.target();
            return new HoldAnswer(
                    hold.getId(),
                    target.scope(),
                    target.target(),
                    target.first(),
                    target.last(),
                    hold.reason(),
                    hold.placedByName(),
                    hold.placedAt());
        }
    }

    @Inject
    private PartHoldService partHoldService;

    @Inject
    private TraceService traceService;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    @Operation(operationId = "listHolds", summary = "List held parts")
    @APIResponseSchema(value = HoldAnswer[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        return slice.list(PartHoldService.ROWS_MAX, partHoldService::inForce, HoldAnswer::of);
    }

    @POST
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "placeHold", summary = "Hold a lot or items")
    @APIResponseSchema(value = PlacedHold.class, responseCode = "200")
    public Response hold(HoldRequest request) {
        List<PartHold.Target> targets = request.lot().map(this::targets).orElseGet(() -> List.of(request.items()));
        PartHoldService.Outcome outcome = targets.isEmpty()
                ? new PartHoldService.NoGoods("hold.unknown-lot")
                : partHoldService.hold(targets, request.reason());
        return switch (outcome) {
            case PartHoldService.Placed placed ->
                Response.ok(new PlacedHold(placed.id(), placed.ids())).build();
            case PartHoldService.NoGoods none ->
                RestResponses.refused("NO_GOODS", "Nothing was held", List.of(RestResponses.Fault.of("", none.code())));
            case PartHoldService.Malformed malformed ->
                throw RequestValidation.refuse(
                        "HOLD",
                        "A hold names a lot, or items of a batch, and has a reason of 1 to "
                                + PartHoldService.REASON_CHARACTERS_MAX + " characters.");
        };
    }

    /** A lot on the chain is held as a whole, also with goods that join it later. One that only its maker's records name is held by its items. */
    private List<PartHold.Target> targets(String lot) {
        if (lot.matches("[0-9a-f]{32}")) {
            return List.of(PartHold.Target.ofLot(lot));
        }
        List<TraceOrigin> lots = traceService.findLots(lot);
        List<LotChoice> choices = lots.isEmpty() ? traceService.choices(lot) : List.of();
        if (!choices.isEmpty()) {
            throw UnnamedGoodsResponses.of("lot", choices);
        }
        return lots.stream()
                .flatMap(one -> one.lot().isEmpty()
                        ? one.items().stream()
                                .map(some -> PartHold.Target.ofItems(some.ref(), some.first(), some.last()))
                        : Stream.of(PartHold.Target.ofLot(one.lot())))
                .toList();
    }

    @POST
    @Path("{id}/lifts")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(
            operationId = "liftHold",
            summary = "Lift a hold",
            description = "Only for an administrator who did not place it.")
    @APIResponse(responseCode = "204", description = "Lifted")
    public void lift(
            @PathParam("id") String id,
            @QueryParam("sampleAgain")
                    @DefaultValue("false")
                    @Parameter(description = "true if a lot that its sample stopped must pass a new one")
                    String sampleAgain) {
        RequestValidation.requireOneOf("sampleAgain", sampleAgain, List.of("true", "false"));
        if (!(sampleAgain.equals("true") ? partHoldService.liftForNewSample(id, "") : partHoldService.lift(id))) {
            throw RequestValidation.notFound();
        }
    }
}
