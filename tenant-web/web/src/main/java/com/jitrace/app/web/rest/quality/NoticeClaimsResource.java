package com.jitrace.app.web.rest.quality;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.quality.ReadingNotices;
import com.jitrace.app.supply.quality.SendingClaims;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.web.rest.Requests;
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
public class NoticeClaimsResource {
    public record SupplierClaimRequest(
            @Schema(description = "Within how many days the answer is wanted, 1 to 365; 7 if left out")
            Optional<Integer> days) {}

    @Inject
    private ReadingNotices reading;

    @Inject
    private SendingClaims sending;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "listNoticeClaims", summary = "List the suppliers' answers to a notice")
    public List<SupplierClaim> all(@PathParam("id") String notice) {
        demandKnown(notice);
        return claims(notice);
    }

    @POST
    @Operation(
            operationId = "sendSupplierClaims",
            summary = "Send a quality notice to the suppliers",
            description =
                    "Sends an own, open notice to each supplier that made some of the goods and does not have it yet. The answer has all claims of the notice.")
    @APIResponseSchema(value = SupplierClaim[].class, responseCode = "201")
    public Response send(@PathParam("id") String notice, SupplierClaimRequest request) {
        demandKnown(notice);
        SendingClaims.Outcome outcome = sending.send(notice, request.days().orElse(SendingClaims.USUAL_ANSWER_DAYS));
        return outcome == SendingClaims.Outcome.SENT
                ? Response.created(URI.create("/api/v1/quality-notices/" + notice + "/claims"))
                        .entity(claims(notice))
                        .build()
                : Answers.refused(
                        "NOT_SENT", "Nothing was sent", List.of(Answers.Fault.of("", "quality.send." + outcome)));
    }

    private void demandKnown(String notice) {
        if (reading.find(notice).isEmpty()) {
            throw Requests.notFound();
        }
    }

    private List<SupplierClaim> claims(String notice) {
        return sending.of(notice).stream().map(SupplierClaim::of).toList();
    }
}
