package com.jitrace.app.web.rest.assembly;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.dossier.DossierService;
import com.jitrace.app.supply.source.PartSourceReader;
import com.jitrace.app.supply.trace.AffectedItemListService;
import com.jitrace.app.supply.trace.Trace;
import com.jitrace.app.supply.trace.TraceService;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.BufferedWriter;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.jspecify.annotations.Nullable;

/** Traces what is built into what. */
@Path("trace")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class TraceResource {
    private static final String GOODS =
            "An item (its code, link or name like 7F3KQ/12), a batch (7F3KQ) or a lot (its number or id). A number that fits lots of several makers gets 422 with the texts that name them.";

    public record TraceAnswer(
            String of,

            @Schema(description = "At most 200 stops on 10 levels")
            List<AssemblyTraceNode> nodes,

            @Schema(description = "Stops were left out; a trace from one of the last stops continues")
            boolean more,

            @Schema(description = "Something follows after the deepest level")
            boolean deeper) {
        static TraceAnswer of(Trace trace, PartSourceReader sources) {
            return new TraceAnswer(
                    trace.title(),
                    trace.nodes().stream()
                            .map(node -> AssemblyTraceNode.of(node, sources))
                            .toList(),
                    trace.more(),
                    trace.deeper());
        }
    }

    @Inject
    private TraceService traceService;

    @Inject
    private PartSourceReader sources;

    @Inject
    private DossierService dossierService;

    @Inject
    private AffectedItemListService affectedItemListService;

    @GET
    @Path("back")
    @Operation(operationId = "traceBack", summary = "Trace back to parts and makers")
    @APIResponseSchema(value = TraceAnswer.class, responseCode = "200")
    @APIResponse(responseCode = "422", ref = "Refused")
    public TraceAnswer back(@QueryParam("of") @Parameter(required = true, description = GOODS) @Nullable String of) {
        return TraceAnswer.of(traceService.readBack(named(of)).orElseThrow(() -> unnamed(of)), sources);
    }

    @GET
    @Path("forward")
    @Operation(operationId = "traceForward", summary = "Trace forward to what contains it")
    @APIResponseSchema(value = TraceAnswer.class, responseCode = "200")
    @APIResponse(responseCode = "422", ref = "Refused")
    public TraceAnswer forward(@QueryParam("of") @Parameter(required = true, description = GOODS) @Nullable String of) {
        return TraceAnswer.of(traceService.readForward(named(of)).orElseThrow(() -> unnamed(of)), sources);
    }

    @GET
    @Path("reach")
    @Operation(operationId = "getTraceReach", summary = "Count how far goods have spread")
    @APIResponseSchema(value = WhereUsedTotals.class, responseCode = "200")
    @APIResponse(responseCode = "422", ref = "Refused")
    public WhereUsedTotals reach(
            @QueryParam("of") @Parameter(required = true, description = GOODS) @Nullable String of) {
        return WhereUsedTotals.of(traceService.readReach(named(of)).orElseThrow(() -> unnamed(of)));
    }

    @GET
    @Path("affected")
    @Produces({"text/csv", "application/json"})
    @Operation(operationId = "downloadAffectedItems", summary = "Download the items that contain it", description = """
            The file has product, lot, status, holder, region, customer, order and despatch, but no codes. Its \
            column `item` counts from 0, and `number` from 1.\
            """)
    @APIResponse(
            responseCode = "200",
            description = "One row for each item",
            content = @Content(mediaType = "text/csv"))
    @APIResponse(responseCode = "422", ref = "Refused")
    public Response affected(@QueryParam("of") @Parameter(required = true, description = GOODS) @Nullable String of) {
        return affectedItemListService
                .csv(traceService.find(named(of)).orElseThrow(() -> unnamed(of)))
                .map(TraceResource::download)
                .orElseGet(() -> RestResponses.refused(
                        "NOT_LISTED",
                        "No list was made",
                        List.of(RestResponses.Fault.of("of", "trace.affected-too-many"))));
    }

    private WebApplicationException unnamed(@Nullable String of) {
        return UnnamedGoodsResponses.of(traceService.choices(named(of)));
    }

    private static Response download(AffectedItemListService.AffectedTable table) {
        StreamingOutput content = bytes -> {
            Writer out = new BufferedWriter(new OutputStreamWriter(bytes, StandardCharsets.UTF_8));
            // spreadsheets read UTF-8 only after this mark
            out.write('\uFEFF');
            table.writeTo(out);
            out.flush();
        };
        return Response.ok(content, "text/csv; charset=utf-8")
                .header("Content-Disposition", "attachment; filename=\"affected-items.csv\"")
                .header("Cache-Control", "no-store")
                .build();
    }

    @GET
    @Path("pack")
    @Produces({"application/zip", "application/json"})
    @Operation(
            operationId = "downloadDossier",
            summary = "Download the dossier of an item",
            description = "A ZIP file that chain.jar verify can check.")
    @APIResponse(responseCode = "200", description = "The dossier", content = @Content(mediaType = "application/zip"))
    public Response pack(
            @QueryParam("of")
                    @Parameter(required = true, description = "An item: its code, link or name like 7F3KQ/12")
                    @Nullable
                    String of) {
        DossierService.Outcome outcome = dossierService.read(named(of));
        if (outcome instanceof DossierService.Made made) {
            return Response.ok(made.zip().content(), "application/zip")
                    .header("Content-Length", made.zip().bytes())
                    .header("Content-Disposition", "attachment; filename=\"" + made.name() + "\"")
                    .header("Cache-Control", "no-store")
                    .build();
        }
        if (outcome instanceof DossierService.NotMade not) {
            return RestResponses.refused(
                    "NOT_PACKED", "No pack was made", List.of(RestResponses.Fault.of("of", not.code())));
        }
        throw RequestValidation.notFound();
    }

    private static String named(@Nullable String of) {
        if (of == null || of.isBlank()) {
            throw RequestValidation.refuse("FIELD_MISSING", "The parameter \"of\" is missing.");
        }
        return of;
    }
}
