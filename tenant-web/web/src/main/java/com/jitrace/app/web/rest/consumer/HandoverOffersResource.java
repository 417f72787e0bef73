package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.ownership.OwnerHandoverService;
import com.jitrace.app.organisation.account.ApiKeyScope;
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

/** Invitations to take an item over. Keys are sent in bodies, because URLs are logged. */
@Path("items/{gtin}/{serial}")
@Produces("application/json")
@RequestScoped
public class HandoverOffersResource {
    public record OfferReading(
            @Schema(description = "The invitation's public key, in base64")
            String invite) {}

    public record OfferAnswer(
            @Schema(description = "Its end, in milliseconds since 1970")
            long notAfter,

            @Schema(description = "Whether it is a present, which is handed over when it is accepted")
            boolean present,

            @Schema(description = "The key of whoever is ready to take the item, or empty")
            String taker) {}

    public record OfferAcceptance(
            @Schema(description = "The invitation's public key, in base64")
            String invite,

            @Schema(description = "The taker's public key, in base64")
            String k,

            @Schema(description = "The acceptance, signed by the invitation's key (docs/spec/entries.md)")
            String byInvite,

            @Schema(description = "The acceptance, signed by the taker's key")
            String byTaker) {}

    public record OwnerTransfer(
            @Schema(description = "The invitation's public key, in base64")
            String invite,

            @Schema(description = "The taker's public key, in base64")
            String k,

            @Schema(description = "The owner's signature of the offer (docs/spec/entries.md)")
            String sig) {}

    @Inject
    private OwnerRequestSupport ownerRequestSupport;

    @Inject
    private OwnerHandoverService ownerHandoverService;

    @POST
    @Path("offers")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(operationId = "openOffer", summary = "Create an invitation to take an item over")
    public void invite(@BeanParam ItemPathParameters address, OwnershipOfferRequest request) {
        OwnerRequestSupport.granted(ownerHandoverService.invite(
                ownerRequestSupport.item(address),
                request.signed(),
                request.offerSig().orElse("")));
    }

    @POST
    @Path("offers/readings")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(operationId = "readOffer", summary = "Get an invitation's expiry and who accepted it")
    public OfferAnswer read(@BeanParam ItemPathParameters address, OfferReading request) {
        OwnerHandoverService.OpenOffer offer = OwnerRequestSupport.granted(
                ownerHandoverService.find(ownerRequestSupport.item(address), request.invite()));
        return new OfferAnswer(
                offer.notAfter(), offer.isPresent(), offer.taker().key());
    }

    @POST
    @Path("offers/acceptances")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(operationId = "acceptOffer", summary = "Accept an invitation to take the item over")
    @APIResponseSchema(value = OwnerActAcceptedResponse.class, responseCode = "202")
    public Response accept(@BeanParam ItemPathParameters address, OfferAcceptance request) {
        return OwnerRequestSupport.waiting(ownerHandoverService.accept(
                ownerRequestSupport.item(address),
                request.invite(),
                new OwnerHandoverService.Acceptance(request.k(), request.byInvite(), request.byTaker())));
    }

    @POST
    @Path("offers/cancellations")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(
            operationId = "cancelOffer",
            summary = "End an invitation",
            description = "Signed with the act cancel; for is empty.")
    public void cancel(@BeanParam ItemPathParameters address, OwnerSignedRequest request) {
        OwnerRequestSupport.granted(ownerHandoverService.cancel(ownerRequestSupport.item(address), request.signed()));
    }

    @POST
    @Path("transfers")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(operationId = "transferItem", summary = "Hand the item over")
    @APIResponseSchema(value = OwnerActAcceptedResponse.class, responseCode = "202")
    public Response handOver(@BeanParam ItemPathParameters address, OwnerTransfer request) {
        return OwnerRequestSupport.waiting(ownerHandoverService.handOver(
                ownerRequestSupport.item(address), request.invite(), request.k(), request.sig()));
    }
}
