package com.jitrace.app.web.rest.quality;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.quality.QualityClaimService;
import com.jitrace.app.supply.quality.QualityNoticeViewService;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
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

    @Inject
    private QualityNoticeViewService qualityNoticeViewService;

    @Inject
    private QualityClaimService qualityClaimService;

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

    private void demandKnown(String notice) {
        if (qualityNoticeViewService.find(notice).isEmpty()) {
            throw RequestValidation.notFound();
        }
    }

    private List<SentQualityClaim> claims(String notice) {
        return qualityClaimService.of(notice).stream().map(SentQualityClaim::of).toList();
    }
}
