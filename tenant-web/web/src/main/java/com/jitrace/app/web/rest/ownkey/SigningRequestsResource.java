package com.jitrace.app.web.rest.ownkey;

import com.jitrace.app.governance.ownkey.OwnKeySignatureService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.SubmissionAccepted;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The submissions that wait for the signed-in brand's own key. */
@Path("signing-requests")
@Produces("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class SigningRequestsResource {
    public record SigningRequestAnswer(
            @Schema(description = "Of the submission") long id,
            String subject,
            long createdAt,

            @Schema(description = "When a signature of this message expires, in milliseconds since 1970")
            long notAfter,

            @Schema(description = "The text to check, and to sign as UTF-8 (docs/protect/own-key.md)")
            String message) {}

    public record CountersignatureRequest(
            @Schema(description = "As in the signed message")
            long notAfter,

            @Schema(description = "Ed25519, in base64") String signature) {}

    @Inject
    private OwnKeySignatureService ownKeySignatureService;

    @GET
    @Operation(
            operationId = "listSigningRequests",
            summary = "List what waits for the key",
            description =
                    "A change of the key, then the oldest; up to " + OwnKeySignatureService.LISTED_REQUESTS_MAX + ".")
    public List<SigningRequestAnswer> waiting() {
        return ownKeySignatureService.waiting().stream()
                .map(one -> new SigningRequestAnswer(
                        one.submission(), one.subject(), one.createdAt(), one.notAfter(), one.message()))
                .toList();
    }

    @POST
    @Path("{id}/signature")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "signRequest", summary = "Send the key's signature", description = """
            Sign the UTF-8 bytes of the request's `message`, after comparing it with your own records. Its \
            submission is `WAITING` until then. A declined one is `REFUSED` with the reason `DECLINED`.\
            """)
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response sign(@PathParam("id") String id, CountersignatureRequest request) {
        require(ownKeySignatureService.sign(submission(id), request.notAfter(), request.signature()));
        return RestResponses.waiting(submission(id));
    }

    @DELETE
    @Path("{id}")
    @Operation(operationId = "declineRequest", summary = "Decline to sign")
    public void decline(@PathParam("id") String id) {
        require(ownKeySignatureService.decline(submission(id)));
    }

    private static long submission(String id) {
        if (!id.matches("[0-9]{1,18}")) {
            throw RequestValidation.notFound();
        }
        return Long.parseLong(id);
    }

    private static void require(List<FieldFault> faults) {
        if (!faults.isEmpty()) {
            throw new WebApplicationException(ListChangeResponse.refused(faults));
        }
    }
}
