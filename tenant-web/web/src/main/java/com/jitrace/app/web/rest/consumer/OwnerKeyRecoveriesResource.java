package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnerKeyRecoveryCase;
import com.jitrace.app.consumer.ownership.OwnerKeyRecoveryService;
import com.jitrace.app.consumer.ownership.OwnerRequestResult;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.web.rest.GuessProofOfWork;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** A new key for an item whose owner has lost the old one. */
@Path("items/{gtin}/{serial}/recoveries")
@Produces("application/json")
@RequestScoped
public class OwnerKeyRecoveriesResource {
    public record RecoveryRequest(
            @Schema(description = "The hidden code") String inner,

            @Schema(description = "The new public key, in base64")
            String k,

            @Schema(description = "Why the brand should believe it")
            String words) {}

    public record RecoveryKey(
            @Schema(description = "The new public key, in base64")
            String k) {}

    public record RecoveryCompletion(
            @Schema(description = "The new public key, in base64")
            String k,

            @Schema(description = "By the new key (docs/spec/entries.md)")
            String sig) {}

    public record RecoveryAnswer(OwnerKeyRecoveryCase.Stage stage) {
        static RecoveryAnswer of(OwnerRequestResult<OwnerKeyRecoveryCase.Stage> answer) {
            return new RecoveryAnswer(OwnerRequestSupport.granted(answer));
        }
    }

    @Inject
    private OwnerRequestSupport ownerRequestSupport;

    @Inject
    private GuessProofOfWork guessProofOfWork;

    @Inject
    private OwnerKeyRecoveryService ownerKeyRecoveryService;

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(operationId = "askForRecovery", summary = "Ask the brand for a new key")
    public RecoveryAnswer ask(@BeanParam ItemPathParameters address, RecoveryRequest request) {
        OwnableItem item = ownerRequestSupport.item(address);
        return RecoveryAnswer.of(guessProofOfWork.hiddenCode(
                item,
                request.inner(),
                request.k(),
                () -> ownerKeyRecoveryService.ask(item, request.inner(), request.k(), request.words())));
    }

    @POST
    @Path("readings")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(operationId = "readRecovery", summary = "Get the stage of a recovery")
    public RecoveryAnswer follow(@BeanParam ItemPathParameters address, RecoveryKey request) {
        return RecoveryAnswer.of(ownerKeyRecoveryService.follow(ownerRequestSupport.item(address), request.k()));
    }

    @POST
    @Path("cancellations")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(operationId = "cancelRecovery", summary = "Cancel the request for a new key")
    public void withdraw(@BeanParam ItemPathParameters address, RecoveryKey request) {
        ownerKeyRecoveryService.withdraw(ownerRequestSupport.item(address), request.k());
    }

    @POST
    @Path("completions")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(
            operationId = "completeRecovery",
            summary = "Finish a recovery",
            description = "Possible 14 days after the brand's announcement.")
    @APIResponseSchema(value = OwnerActAcceptedResponse.class, responseCode = "202")
    public Response finish(@BeanParam ItemPathParameters address, RecoveryCompletion request) {
        return OwnerRequestSupport.waiting(
                ownerKeyRecoveryService.finish(ownerRequestSupport.item(address), request.k(), request.sig()));
    }
}
