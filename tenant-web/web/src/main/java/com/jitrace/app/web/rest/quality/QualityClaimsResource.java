package com.jitrace.app.web.rest.quality;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.quality.CorrectiveMeasures;
import com.jitrace.app.supply.quality.QualityClaimAnswer;
import com.jitrace.app.supply.quality.QualityClaimAnswerService;
import com.jitrace.app.web.rest.FileDownloads;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The quality notices that manufacturers sent to the signed-in supplier, and its answers. */
@Path("claims")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.SUPPLIER, Role.BRAND_ADMIN, Role.DISTRIBUTOR})
public class QualityClaimsResource {
    public record SupplierClaimReplyRequest(
            @Schema(description = "False declines the claim")
            boolean accepted,

            @Schema(description = "The answer in short, or why it is declined; 1 to 1,000 characters")
            String words,

            Optional<CorrectiveMeasureFields> measures,
            Optional<QualityFileFields> file) {
        QualityClaimAnswer answer() {
            return new QualityClaimAnswer(
                    accepted,
                    words,
                    measures.map(some -> some.over(CorrectiveMeasures.NONE)).orElse(CorrectiveMeasures.NONE),
                    file.map(QualityFileFields::upload));
        }
    }

    @Inject
    private QualityClaimAnswerService qualityClaimAnswerService;

    @GET
    @Operation(
            operationId = "listSupplierClaims",
            summary = "List the claims that a supplier received",
            description = "By manufacturer, newest first. Listing them does not mark them as read.")
    @APIResponseSchema(value = SentQualityClaim[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        return slice.list(QualityClaimAnswerService.ROWS_MAX, qualityClaimAnswerService::list, SentQualityClaim::of);
    }

    @POST
    @Path("{id}/readings")
    @Operation(
            operationId = "readSupplierClaim",
            summary = "Mark a claim as read",
            description = "The manufacturer sees that it was read.")
    public SentQualityClaim read(@PathParam("id") String id) {
        return qualityClaimAnswerService.read(id).map(SentQualityClaim::of).orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Path("{id}/answers")
    @Operation(
            operationId = "answerSupplierClaim",
            summary = "Accept or decline a claim",
            description = "Once, and only until the manufacturer closes its notice.")
    @APIResponse(responseCode = "204", description = "Answered")
    public Response answer(@PathParam("id") String id, SupplierClaimReplyRequest request) {
        QualityClaimAnswer.Outcome outcome = qualityClaimAnswerService.answer(id, request.answer());
        if (outcome == QualityClaimAnswer.Outcome.ANSWERED) {
            return Response.noContent().build();
        }
        if (qualityClaimAnswerService.all().stream()
                .noneMatch(claim -> claim.id().equals(id))) {
            throw RequestValidation.notFound();
        }
        return RestResponses.refused(
                "NOT_ANSWERED", "No answer was sent", List.of(RestResponses.Fault.of("", "quality.answer." + outcome)));
    }

    @GET
    @Path("{id}/files/{sha256}")
    @Produces({"application/pdf", "image/jpeg", "application/json"})
    @Operation(operationId = "downloadClaimFile", summary = "Download a file of a claim")
    @APIResponse(
            responseCode = "200",
            description = "The file",
            content = {@Content(mediaType = "application/pdf"), @Content(mediaType = "image/jpeg")})
    public Response file(@PathParam("id") String id, @PathParam("sha256") String hash) {
        return qualityClaimAnswerService
                .findFile(id, hash)
                .map(FileDownloads::of)
                .orElseThrow(RequestValidation::notFound);
    }
}
