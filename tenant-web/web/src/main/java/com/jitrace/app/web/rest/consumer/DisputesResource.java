package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.dispute.DisputeCase;
import com.jitrace.app.consumer.dispute.DisputeService;
import com.jitrace.app.consumer.ownership.OwnableItem;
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
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A buyer who cannot register an item asks the brand, and the holder of a disputed registration answers. */
@Path("items/{gtin}/{serial}/disputes")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
public class DisputesResource {
    public record DisputeRequest(
            @Schema(description = "The hidden code") String inner,

            @Schema(description = "The buyer's public key, in base64")
            String k,

            @Schema(description = "Where and when it was bought, and how to reach the buyer")
            String words) {}

    public record DisputeKey(
            @Schema(description = "The buyer's public key, in base64")
            String k) {}

    public record DisputeAnswer(
            @Schema(
                    enumeration = {"OPEN", "DECLINED", "ACCEPTED"},
                    description = "An accepted key can claim the item with an empty inner")
            String stage) {
        static DisputeAnswer of(OwnerRequestResult<DisputeCase.Outcome> answer) {
            return new DisputeAnswer(OwnerRequestSupport.granted(answer).name());
        }
    }

    @Inject
    private OwnerRequestSupport ownerRequestSupport;

    @Inject
    private GuessProofOfWork guessProofOfWork;

    @Inject
    private DisputeService disputeService;

    @POST
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(operationId = "openDispute", summary = "Tell the brand that the item was bought new")
    public DisputeAnswer open(@BeanParam ItemPathParameters address, DisputeRequest request) {
        OwnableItem item = ownerRequestSupport.item(address);
        return DisputeAnswer.of(guessProofOfWork.hiddenCode(
                item,
                request.inner(),
                request.k(),
                () -> disputeService.open(item, request.inner(), request.k(), request.words())));
    }

    @POST
    @Path("readings")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(operationId = "readDispute", summary = "Get the stage of a dispute")
    public DisputeAnswer follow(@BeanParam ItemPathParameters address, DisputeKey request) {
        return DisputeAnswer.of(disputeService.follow(ownerRequestSupport.item(address), request.k()));
    }

    @POST
    @Path("erasures")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(operationId = "eraseDisputeWords", summary = "Erase what the buyer wrote in a dispute")
    public void erase(@BeanParam ItemPathParameters address, DisputeKey request) {
        disputeService.eraseWords(ownerRequestSupport.item(address), request.k());
    }

    @POST
    @Path("answers")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(
            operationId = "answerDispute",
            summary = "Answer a dispute as the owner",
            description = "Signed with the act dispute; for is the answer.")
    public void answer(@BeanParam ItemPathParameters address, OwnerSignedRequest request) {
        OwnerRequestSupport.granted(disputeService.answer(ownerRequestSupport.item(address), request.signed()));
    }
}
