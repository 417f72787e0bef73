package com.jitrace.app.web.rest.gate;

import com.jitrace.app.identifier.Identifier;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.gate.GateSettingsInput;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.supply.gate.SamplingPlan;
import com.jitrace.app.supply.receiving.GateSnapshotService;
import com.jitrace.app.supply.receiving.ReceivingGateService;
import com.jitrace.app.supply.receiving.WaitingPartQueries;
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
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Receiving gates. */
@Path("gates")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
public class GatesResource {
    public record GateAnswer(
            String id,
            String name,
            String region,
            String site,
            SamplingPlan.Plan sampling,

            @Schema(description = "Every n-th part is measured, or the first n of each lot")
            int n,

            @Schema(description = "How many it has made") long decisions,

            @Schema(description = "The ids of its part numbers")
            List<String> products,

            boolean closed) {
        static GateAnswer of(ReceivingGateService.View view) {
            ReceivingGate gate = view.gate();
            return new GateAnswer(
                    gate.id(),
                    gate.name(),
                    gate.region(),
                    gate.site(),
                    gate.sampling().plan(),
                    gate.sampling().n(),
                    gate.decisions(),
                    Identifier.values(view.products()),
                    gate.isClosed());
        }
    }

    public record OpenedGate(@Schema(description = "Its id") String gate) {}

    public record GateSnapshot(
            @Schema(description = "Canonical JSON, exactly as signed (docs/spec/documents.md)")
            String content,

            @Schema(description = "The Ed25519 public key, 64 hex digits")
            String key,

            @Schema(description = "128 hex digits") String signature) {}

    public record GateErrand(
            @Schema(description = "As printed on the part or unit")
            String code,

            @Schema(description = "The part number's name") String product,
            int parts,

            @Schema(enumeration = {"MEASURE", "FETCH", "SAMPLE", "TAKE_OUT", "DECIDE"})
            String errand) {}

    @Inject
    private ReceivingGateService receivingGateService;

    @Inject
    private GateSnapshotService gateSnapshotService;

    @Inject
    private WaitingPartQueries waitingPartQueries;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    @Operation(operationId = "listGates", summary = "List receiving gates")
    public List<GateAnswer> all(
            @QueryParam("closed") @DefaultValue("false") @Parameter(description = "true adds the closed gates")
                    String closed) {
        RequestValidation.requireOneOf("closed", closed, List.of("true", "false"));
        return (closed.equals("true") ? receivingGateService.withClosed() : receivingGateService.all())
                .stream().map(GateAnswer::of).toList();
    }

    @POST
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "openGate", summary = "Open a receiving gate")
    @APIResponseSchema(value = OpenedGate.class, responseCode = "201")
    public Response open(GateOpeningRequest request) {
        GateSettingsInput gate = request.gate();
        return switch (receivingGateService.open(gate)) {
            case ReceivingGateService.Opened opened ->
                Response.created(URI.create("/api/v1/gates/" + opened.gate()))
                        .entity(new OpenedGate(opened.gate()))
                        .build();
            case ReceivingGateService.NotOpened not ->
                RestResponses.refused(
                        "GATE", "The gate was not opened", List.of(RestResponses.Fault.of(gate.name(), not.code())));
        };
    }

    @POST
    @Path("{gate}")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "changeGate", summary = "Change a receiving gate", description = "Its decisions stay.")
    @APIResponse(responseCode = "204", description = "Changed")
    public Response change(@PathParam("gate") String gate, GateOpeningRequest request) {
        return switch (receivingGateService.change(gate, request.gate())) {
            case ReceivingGateService.Opened changed -> Response.noContent().build();
            case ReceivingGateService.NotOpened not
            when not.code().equals(ReceivingGateService.UNKNOWN_GATE) -> throw RequestValidation.notFound();
            case ReceivingGateService.NotOpened not ->
                RestResponses.refused(
                        "GATE",
                        "The gate was not changed",
                        List.of(RestResponses.Fault.of(request.name(), not.code())));
        };
    }

    @POST
    @Path("{gate}/reopenings")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "reopenGate", summary = "Open a closed gate again")
    @APIResponse(responseCode = "204", description = "Open")
    public void reopen(@PathParam("gate") String gate) {
        if (!receivingGateService.reopen(gate)) {
            throw RequestValidation.notFound();
        }
    }

    @POST
    @Path("{gate}/closings")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "closeGate", summary = "Close a receiving gate")
    @APIResponse(responseCode = "204", description = "Closed")
    public void close(@PathParam("gate") String gate) {
        if (!receivingGateService.close(gate)) {
            throw RequestValidation.notFound();
        }
    }

    @GET
    @Path("{gate}/snapshot")
    @Operation(operationId = "getGateSnapshot", summary = "Get a snapshot for a minute offline")
    public GateSnapshot snapshot(
            @PathParam("gate") String gate,
            @QueryParam("v") @DefaultValue("1") @Parameter(description = "2 for the compact form of the content")
                    String version) {
        RequestValidation.requireOneOf("v", version, List.of("1", "2"));
        GateSnapshotService.Snapshot taken = gateSnapshotService
                .take(gate, version.equals("2") ? GateSnapshotService.Form.COMPACT : GateSnapshotService.Form.LISTED)
                .orElseThrow(RequestValidation::notFound);
        return new GateSnapshot(taken.content(), taken.key(), taken.signature());
    }

    @GET
    @Path("{gate}/errands")
    @Operation(operationId = "listGateErrands", summary = "List what to fetch, measure or take out")
    public List<GateErrand> errands(@PathParam("gate") String gate) {
        return waitingPartQueries.errands(gate).orElseThrow(RequestValidation::notFound).stream()
                .map(one -> new GateErrand(one.label(), one.origin().part(), one.parts(), one.errand()))
                .toList();
    }
}
