package com.jitrace.app.web.rest.quality;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.supply.quality.QualityClaimAnswer;
import com.jitrace.app.supply.quality.QualityClaimLinkService;
import com.jitrace.app.supply.quality.QualityClaimService;
import com.jitrace.app.supply.quality.QualityNoticeViewService;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Sends a manufacturer's own quality notice to the suppliers that made the goods, and shows their answers. */
@Path("quality-notices/{id}/claims")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class NoticeToSupplierResource {
    public record SupplierClaimRequest(
            @Schema(description = "Within how many days the answer is wanted, 1 to 365; 7 if left out")
            Optional<Integer> days) {}

    public record SupplierClaimLink(
            @Schema(description = "It cannot be read again") SecretText url,
            @Schema(description = "Milliseconds since 1970") long expires) {}

    @Inject
    private QualityNoticeViewService qualityNoticeViewService;

    @Inject
    private QualityClaimService qualityClaimService;

    @Inject
    private QualityClaimLinkService qualityClaimLinkService;

    @Inject
    private BaseUrl base;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "listNoticeClaims", summary = "List the suppliers' answers to a notice")
    public List<SentQualityClaim> all(@PathParam("id") String notice) {
        demandKnown(notice);
        return claims(notice);
    }

    @POST
    @Operation(
            operationId = "sendSupplierClaims",
            summary = "Send a quality notice to the suppliers",
            description =
                    "Sends an own, open notice to each supplier that made some of the goods and does not have it yet. The answer has all claims of the notice.")
    @APIResponseSchema(value = SentQualityClaim[].class, responseCode = "201")
    public Response send(@PathParam("id") String notice, SupplierClaimRequest request) {
        demandKnown(notice);
        QualityClaimService.Outcome outcome =
                qualityClaimService.send(notice, request.days().orElse(QualityClaimService.USUAL_ANSWER_DAYS));
        return outcome == QualityClaimService.Outcome.SENT
                ? Response.created(URI.create("/api/v1/quality-notices/" + notice + "/claims"))
                        .entity(claims(notice))
                        .build()
                : RestResponses.refused(
                        "NOT_SENT", "Nothing was sent", List.of(RestResponses.Fault.of("", "quality.send." + outcome)));
    }

    @POST
    @Path("{claim}/links")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(
            operationId = "createSupplierClaimLink",
            summary = "Make the link with which a supplier answers",
            description =
                    "For a claim that awaits its answer; it ends the earlier link. The supplier needs no account.")
    public SupplierClaimLink link(@PathParam("id") String notice, @PathParam("claim") String claim) {
        return qualityClaimLinkService
                .create(notice, claim)
                .map(link -> new SupplierClaimLink(new SecretText(base.value() + link.address()), link.expiresAt()))
                .orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Path("{claim}/answers")
    @Operation(
            operationId = "enterSupplierAnswer",
            summary = "Enter an answer that the supplier gave elsewhere",
            description = "It is marked as entered. A later answer of either side replaces it.")
    @APIResponse(responseCode = "204", description = "Entered")
    public Response answer(
            @PathParam("id") String notice,
            @PathParam("claim") String claim,
            QualityClaimsResource.SupplierClaimReplyRequest request) {
        if (qualityClaimService.of(notice).stream().noneMatch(one -> one.id().equals(claim))) {
            throw RequestValidation.notFound();
        }
        QualityClaimAnswer.Outcome outcome = qualityClaimService.enterAnswer(notice, claim, request.answer());
        return outcome == QualityClaimAnswer.Outcome.ANSWERED
                ? Response.noContent().build()
                : RestResponses.refused(
                        "NOT_ANSWERED",
                        "No answer was entered",
                        List.of(RestResponses.Fault.of("", "quality.answer." + outcome)));
    }

    private void demandKnown(String notice) {
        if (qualityNoticeViewService.find(notice).isEmpty()) {
            throw RequestValidation.notFound();
        }
    }

    private List<SentQualityClaim> claims(String notice) {
        return qualityClaimService.of(notice).stream().map(SentQualityClaim::of).toList();
    }
}
