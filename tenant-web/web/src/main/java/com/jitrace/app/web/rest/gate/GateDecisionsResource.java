package com.jitrace.app.web.rest.gate;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.receiving.DecidedScanQueries;
import com.jitrace.app.supply.receiving.GateOverrideService;
import com.jitrace.app.supply.receiving.QuarantineService;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** One decision of a receiving gate, and later changes of it. */
@Path("scans/{scan}")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
public class GateDecisionsResource {
    public record DecisionChangeRequest(
            @Schema(description = "The reason, 1 to 300 characters")
            String words) {}

    public record OverrideAnswer(
            @Schema(description = "Another administrator decides it at /approvals/{id}")
            String approval) {}

    @Inject
    private DecidedScanQueries decidedScanQueries;

    @Inject
    private QuarantineService quarantineService;

    @Inject
    private GateOverrideService gateOverrideService;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    @Operation(operationId = "getGateDecision", summary = "Get one decision of a gate")
    public RecordedGateDecisionResponse find(@PathParam("scan") String scan, @BeanParam ResponseLanguage language) {
        return decidedScanQueries
                .find(scan)
                .map(view -> RecordedGateDecisionResponse.of(view, language.chosen()))
                .orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Path("quarantines")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "quarantinePart", summary = "Put an accepted part aside")
    public RecordedGateDecisionResponse putAside(@PathParam("scan") String scan, DecisionChangeRequest request) {
        return switch (quarantineService.putAside(scan, request.words())) {
            case QuarantineService.Done done -> RecordedGateDecisionResponse.of(done.scan());
            case QuarantineService.NotDone not -> throw refused(scan, not.code());
        };
    }

    @POST
    @Path("overrides")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(
            operationId = "requestOverride",
            summary = "Ask to let a refused part or unit in",
            description = "An administrator who did not scan it decides.")
    @APIResponseSchema(value = OverrideAnswer.class, responseCode = "202")
    public Response override(@PathParam("scan") String scan, DecisionChangeRequest request) {
        return switch (gateOverrideService.ask(scan, request.words())) {
            case GateOverrideService.Asked asked ->
                Response.accepted(new OverrideAnswer(asked.approvalId()))
                        .location(URI.create("/api/v1/approvals/" + asked.approvalId()))
                        .build();
            case GateOverrideService.NotAsked not -> throw refused(scan, not.code());
        };
    }

    private static WebApplicationException refused(String scan, String code) {
        if (code.equals("receiving.no-scan")) {
            return RequestValidation.notFound();
        }
        return new WebApplicationException(
                RestResponses.refused("NOT_DONE", "Nothing was changed", List.of(RestResponses.Fault.of(scan, code))));
    }
}
