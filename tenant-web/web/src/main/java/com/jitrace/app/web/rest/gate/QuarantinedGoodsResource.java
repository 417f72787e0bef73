package com.jitrace.app.web.rest.gate;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.supply.receiving.GateReturnService;
import com.jitrace.app.supply.receiving.WaitingPartQueries;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The parts and units that lie at the gates, and the opening of such a unit. */
@Path("quarantined-goods")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
public class QuarantinedGoodsResource {
    public record QuarantinedGoods(
            @Schema(description = "A part like 7F3KQ/12, or the id of a unit")
            String goods,

            @Schema(description = "As printed on the part or unit")
            String code,

            @Schema(description = "The part number's name") String product,
            @Schema(description = "The sender's name") String supplier,
            @Schema(description = "The gate's name") String gate,
            int parts,
            List<GateRefusalReasonResponse> reasons,
            List<GateDeviation> deviations,

            @Schema(
                    enumeration = {"MEASURE", "FETCH", "SAMPLE", "TAKE_OUT", "DECIDE"},
                    description = "What is to be done next")
            String errand,

            @Schema(description = "The decision that /scans/{scan}/overrides can ask to overrule")
            Optional<String> scan,

            @Schema(description = "Whether a request to let it in is pending")
            boolean asked,

            @Schema(description = "Milliseconds since 1970") long since) {
        static QuarantinedGoods of(WaitingPartQueries.WaitingPart one) {
            return new QuarantinedGoods(
                    one.goods(),
                    one.label(),
                    one.origin().part(),
                    one.origin().supplier(),
                    one.origin().gate(),
                    one.parts(),
                    GateRefusalReasonResponse.of(one.reasons()),
                    GateDeviation.of(one.findings()),
                    one.errand(),
                    Optional.of(one.scan()).filter(id -> !id.isEmpty()),
                    one.asked(),
                    one.since());
        }
    }

    public record UnitOpeningRequest(
            @Schema(description = "The unit's id") String unit) {}

    public record OpenedUnit(
            @Schema(description = "Parts that came in") int accepted,

            @Schema(description = "Parts that stay at the gate, loose")
            int quarantined) {}

    @Inject
    private WaitingPartQueries waitingPartQueries;

    @Inject
    private GateReturnService gateReturnService;

    @GET
    @Operation(
            operationId = "listQuarantinedGoods",
            summary = "List the goods that wait at the gates",
            description = "Newest first, 100 rows a page. A full page has a header Link to the next one.")
    @APIResponseSchema(value = QuarantinedGoods[].class, responseCode = "200")
    public Response all(
            @QueryParam("page") @DefaultValue("1") @Parameter(description = "The first is 1") String page,
            @Context UriInfo address) {
        if (!page.matches("[1-9][0-9]{0,5}")) {
            throw RequestValidation.refuse(
                    "FIELD_FORM", "The parameter \"page\" must be a whole number from 1 to 999999.");
        }
        int number = Integer.parseInt(page);
        int skipped = (number - 1) * WaitingPartQueries.ROWS_MAX;
        List<QuarantinedGoods> rows =
                waitingPartQueries
                        .page(new ListQuery("", "", false, 1, WaitingPartQueries.ROWS_MAX, skipped))
                        .rows()
                        .stream()
                        .map(QuarantinedGoods::of)
                        .toList();
        Response.ResponseBuilder answer = Response.ok(rows);
        return (rows.size() < WaitingPartQueries.ROWS_MAX
                        ? answer
                        : answer.header("Link", PageParameters.linkToNext(address, "page", number + 1)))
                .build();
    }

    @POST
    @Path("openings")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(
            operationId = "openQuarantinedUnit",
            summary = "Open a unit that was put aside",
            description = "Its good parts come in if their sample is measured; all others stay at the gate.")
    @APIResponseSchema(value = OpenedUnit.class, responseCode = "200")
    public Response open(UnitOpeningRequest request) {
        return switch (gateReturnService.open(request.unit())) {
            case GateReturnService.Cleared cleared ->
                Response.ok(new OpenedUnit(cleared.in(), cleared.out())).build();
            case GateReturnService.NotCleared not
            when not.code().equals("receiving.not-lying") -> throw RequestValidation.notFound();
            case GateReturnService.NotCleared not ->
                RestResponses.refused(
                        "NOT_DONE",
                        "Nothing was changed",
                        List.of(RestResponses.Fault.of(request.unit(), not.refusal())));
        };
    }
}
