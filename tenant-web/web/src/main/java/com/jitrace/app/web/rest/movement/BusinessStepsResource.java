package com.jitrace.app.web.rest.movement;

import com.jitrace.app.extension.PackStepService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.RecordStepCommand;
import com.jitrace.app.goods.recording.LastUserPlaceService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.rest.IndustryPackFieldResponse;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.SubmissionAccepted;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The business steps of industry packs. */
@Path("steps")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class BusinessStepsResource {
    public record OfferedStepAnswer(
            @Schema(description = "pack.step; or release, ship, receive, sell or return, where packs add fields")
            String step,

            @Schema(description = "Of a pack's own step") Optional<String> label,
            List<IndustryPackFieldResponse> fields) {
        static List<OfferedStepAnswer> all(PackStepService packStepService, Language language) {
            return packStepService.all().stream()
                    .map(step -> new OfferedStepAnswer(
                            step.name(),
                            step.label().map(label -> label.in(language)),
                            IndustryPackFieldResponse.of(step.fields(), language)))
                    .toList();
        }
    }

    @Inject
    private SiteService siteService;

    @Inject
    private PackStepService packStepService;

    @Inject
    private MovementService movementService;

    @Inject
    private MovementResponses movementResponses;

    @Inject
    private LastUserPlaceService lastUserPlaceService;

    @Inject
    private Clock clock;

    @GET
    @Operation(operationId = "listPackSteps", summary = "List the steps and fields of packs")
    public List<OfferedStepAnswer> all(@BeanParam ResponseLanguage language) {
        return OfferedStepAnswer.all(packStepService, language.chosen());
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "recordPackStep", summary = "Record a business step of a pack", description = """
            A partner of several brands with own steps is offered each under a name like `x@1f0c9a2e.test`, which \
            works only for that brand's goods. The plain name always means the step of the goods' brand.\
            """)
    @RequestBody(content = @Content(example = """
            {"codes": ["7F3KQXSJM1BPHGQSPCDN"], "step": "food.measure", "attributes": {"food.temperature": "4.5"}}
            """))
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response record(MovementRequest.BusinessStepRequest request, @BeanParam ResponseLanguage language) {
        return movementResponses.of(
                movementService.record(
                        new RecordStepCommand(
                                request.selection(),
                                request.step(),
                                request.where().or(lastUserPlaceService::ofOwnSite),
                                request.at()
                                        .map(time ->
                                                RequestValidation.time(time, "at", siteService::zone, clock.millis()))),
                        request.packValues()),
                request.codes(),
                language);
    }
}
