package com.jitrace.app.web.rest.ownkey;

import com.jitrace.app.governance.ownkey.OwnKeyService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.SubmissionAccepted;
import com.jitrace.chain.entry.OwnKeyChainState;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The key that the signed-in brand keeps itself. */
@Path("own-key")
@Produces("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class OwnKeyResource {
    public record OwnKeyRequest(
            @Schema(description = "A raw Ed25519 key in base64")
            String publicKey,

            @Schema(
                    description =
                            "Its signature in base64 over jitrace/v1/possession, a line feed and the brand's party")
            String proof) {
        OwnKeyService.OfferedKey offered() {
            return new OwnKeyService.OfferedKey(publicKey, proof);
        }
    }

    public record LostKeyRequest(
            @Schema(description = "The key that follows the lost one")
            Optional<OwnKeyRequest> next) {}

    public record OwnKeyAnswer(
            @Schema(description = "The brand's party") String brand,
            Optional<String> publicKey,

            @Schema(description = "If the key is reported lost: when it ends, in milliseconds since 1970")
            Optional<Long> lapsesAt,

            Optional<String> nextKey,

            @Schema(description = "When a key that was reported lost last ended")
            Optional<Long> lapsedAt) {}

    @Inject
    private OwnKeyService ownKeyService;

    @GET
    @Operation(operationId = "readOwnKey", summary = "Read the brand's own key")
    public OwnKeyAnswer read() {
        OwnKeyChainState key = ownKeyService.current();
        return new OwnKeyAnswer(ownKeyService.brandParty().value(), key.pub(), key.lapses(), key.next(), key.lapsed());
    }

    @POST
    @Consumes("application/json")
    @Operation(operationId = "setOwnKey", summary = "Register a key, or ask to replace it", description = """
            The proof is the key's signature over `jitrace/v1/possession`, a line feed, and `brand` from `GET \
            /own-key`. Key and proof are base64.\
            """)
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response set(OwnKeyRequest request) {
        return answer(ownKeyService.use(request.offered()));
    }

    @DELETE
    @Operation(operationId = "giveUpOwnKey", summary = "Ask to give up the key")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response giveUp() {
        return answer(ownKeyService.giveUp());
    }

    @POST
    @Path("loss")
    @Consumes("application/json")
    @Operation(operationId = "reportOwnKeyLost", summary = "Report the key lost")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response reportLost(LostKeyRequest request) {
        return answer(ownKeyService.reportLost(request.next().map(OwnKeyRequest::offered)));
    }

    @DELETE
    @Path("loss")
    @Operation(operationId = "vetoOwnKeyLoss", summary = "Ask to keep a key reported lost")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response veto() {
        return answer(ownKeyService.veto());
    }

    private static Response answer(OwnKeyService.Outcome outcome) {
        return switch (outcome) {
            case OwnKeyService.Accepted accepted -> RestResponses.waiting(accepted.submission());
            case OwnKeyService.NotChanged not -> ListChangeResponse.refused(List.of(not.fault()));
        };
    }
}
