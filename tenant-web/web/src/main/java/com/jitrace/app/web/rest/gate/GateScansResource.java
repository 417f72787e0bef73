package com.jitrace.app.web.rest.gate;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.receiving.DecidedScanQueries;
import com.jitrace.app.supply.receiving.GateScanService;
import com.jitrace.app.supply.source.ExpectedPartAppearanceService;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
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
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The scans at one receiving gate. */
@Path("gates/{gate}/scans")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
public class GateScansResource {
    public record GateScansAnswer(
            @Schema(description = "In the order of the request")
            List<GateScanResponse> scans) {}

    @Inject
    private GateScanService gateScanService;

    @Inject
    private DecidedScanQueries decidedScanQueries;

    @Inject
    private ExpectedPartAppearanceService expectedPartAppearanceService;

    @POST
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @GateScanLimitInterceptor.Checked
    @Operation(operationId = "scanAtGate", summary = "Judge scanned parts", description = """
            Takes one scan, or up to 100 in scans. If one of them has the wrong form, none is judged.

            Resending a scan with the same `id` returns the first response. `goodSample` is true if the part was \
            measured as a sample from a case or pallet and passed. Its decision is still QUARANTINE with the reason \
            IN_UNIT, because the unit is received only as a whole.\
            """)
    public GateScansAnswer scan(
            @PathParam("gate") String gate, GateScansRequest request, @BeanParam ResponseLanguage language) {
        return new GateScansAnswer(gateScanService.scan(gate, request.all()).stream()
                .map(answer -> answer(answer, language.chosen()))
                .toList());
    }

    private GateScanResponse answer(GateScanService.Answer answer, Language language) {
        return switch (answer) {
            case GateScanService.Decided decided ->
                GateScanResponse.of(decided, expectedPartAppearanceService.of(decided.scan()), language);
            case GateScanService.MeasurementsAsked asked -> GateScanResponse.of(asked, language);
            case GateScanService.NoGate none -> throw RequestValidation.notFound();
        };
    }

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    @Operation(operationId = "listGateDecisions", summary = "List a gate's newest decisions")
    public List<RecordedGateDecisionResponse> scans(
            @PathParam("gate") String gate,
            @QueryParam("before")
                    @DefaultValue("9007199254740991")
                    @Parameter(description = "Only decisions with a smaller place")
                    long before,
            @QueryParam("rows") @DefaultValue("50") @Parameter(description = "How many, at most 200") int rows,
            @BeanParam ResponseLanguage language) {
        return decidedScanQueries
                .newest(gate, before, Math.max(1, rows))
                .orElseThrow(RequestValidation::notFound)
                .stream()
                .map(view -> RecordedGateDecisionResponse.of(view, language.chosen()))
                .toList();
    }
}
