package com.jitrace.app.web.rest.assembly;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.goods.movement.MovementRuleResult;
import com.jitrace.app.goods.outcome.IndustryPackFindingResponse;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.assembly.FinalInspectionService;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.RestResponses;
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
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The final check of built items. */
@Path("final-checks")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
public class FinalInspectionsResource {
    public record FinalCheckRequest(
            @Schema(description = "The items that passed, 1 to 10,000")
            List<String> codes,

            @Schema(description = "A remark of up to 300 characters")
            Optional<String> words) {}

    public record FinalCheckFindings(List<IndustryPackFindingResponse> findings) {}

    @Inject
    private FinalInspectionService finalInspectionService;

    @POST
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(
            operationId = "recordFinalCheck",
            summary = "Record the final check of built items",
            description = "For all of them or none. Only then can they be shipped or sold.")
    @APIResponse(responseCode = "204", description = "The items may leave")
    @APIResponse(
            responseCode = "200",
            description = "The items may leave, but one of the brand's own rules warns",
            content = @Content(schema = @Schema(implementation = FinalCheckFindings.class)))
    public Response check(FinalCheckRequest request, @BeanParam ResponseLanguage language) {
        MovementRuleResult ruling =
                finalInspectionService.release(request.codes(), request.words().orElse(""));
        // a program that was written before own rules expects 204 whatever a pack finds
        if (ruling.refusals().isEmpty()
                && ruling.findings().stream().anyMatch(finding -> finding.pack().equals(BrandOwnRulePack.PACK))) {
            return Response.ok(new FinalCheckFindings(ruling.findings().stream()
                            .map(finding -> IndustryPackFindingResponse.of(finding, language.chosen()))
                            .toList()))
                    .build();
        }
        List<RestResponses.Fault> faults = ruling.refusals().stream()
                .map(refusal -> new RestResponses.Fault(
                        refusal.subject(), refusal.publicCode(), refusal.sentence(Texts.in(Language.ENGLISH))))
                .toList();
        return faults.isEmpty()
                ? Response.noContent().build()
                : RestResponses.refused("NOT_CHECKED", "Nothing was recorded", faults);
    }
}
