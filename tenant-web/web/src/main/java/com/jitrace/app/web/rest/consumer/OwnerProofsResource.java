package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.certificate.OwnerCertificateService;
import com.jitrace.app.consumer.ownership.OwnershipProofService;
import com.jitrace.app.consumer.ownership.SignedOwnerRequest;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** What an owner shows to others: proof links and certificates. */
@Path("items/{gtin}/{serial}")
@Produces("application/json")
@RequestScoped
public class OwnerProofsResource {
    public record ProofLinkAnswer(
            @Schema(description = "The link is /own/ and this number")
            String number) {}

    @Inject
    private OwnerRequestSupport ownerRequestSupport;

    @Inject
    private OwnershipProofService ownershipProofService;

    @Inject
    private OwnerCertificateService ownerCertificateService;

    @Inject
    private AnonymousRateLimits visitors;

    @Inject
    private HttpServletRequest http;

    @POST
    @Path("proofs")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(
            operationId = "openProofLink",
            summary = "Create a link that proves ownership",
            description = "Signed with the act show; for is up to 120 characters.")
    public ProofLinkAnswer show(@BeanParam ItemPathParameters address, OwnerSignedRequest request) {
        return new ProofLinkAnswer(OwnerRequestSupport.granted(
                ownershipProofService.show(ownerRequestSupport.item(address), request.signed())));
    }

    @POST
    @Path("proofs/endings")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(
            operationId = "endProofLink",
            summary = "End a proof link",
            description = "Signed with the act end; for is the link's number.")
    public void end(@BeanParam ItemPathParameters address, OwnerSignedRequest request) {
        OwnerRequestSupport.granted(ownershipProofService.end(ownerRequestSupport.item(address), request.signed()));
    }

    @POST
    @Path("proofs/answers")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(
            operationId = "answerProofChallenge",
            summary = "Answer a viewer's challenge to a proof link",
            description = "Signed with the act answer; for is four digits.")
    public void answer(@BeanParam ItemPathParameters address, OwnerSignedRequest request) {
        OwnerRequestSupport.granted(ownershipProofService.answer(ownerRequestSupport.item(address), request.signed()));
    }

    @POST
    @Path("certificates")
    @Produces({"application/pdf", "application/vc", "application/vc+jwt"})
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(
            operationId = "createCertificate",
            summary = "Get a certificate as a file",
            description = "Signed with the act certificate; for is pdf, json or jwt.")
    @APIResponse(
            responseCode = "200",
            description = "The certificate",
            content = {
                @Content(mediaType = "application/pdf"),
                @Content(mediaType = "application/vc"),
                @Content(mediaType = "application/vc+jwt")
            })
    public Response certify(
            @BeanParam ItemPathParameters address, OwnerSignedRequest request, @BeanParam ResponseLanguage language) {
        SignedOwnerRequest signed = request.signed();
        OwnerRequestSupport.unlessTooSoon(visitors.drawPaper(ClientAddress.of(http)));
        byte[] file = OwnerRequestSupport.granted(
                ownerCertificateService.certify(ownerRequestSupport.item(address), signed, language.ofConsumer()));
        return Response.ok(file, OwnerCertificateService.FORMS.get(signed.subject()))
                .build();
    }
}
