package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.certificate.CredentialStatusListService;
import com.jitrace.app.consumer.certificate.OwnerCertificateService;
import com.jitrace.app.consumer.ownership.OwnableItemJson;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import com.nimbusds.jwt.JWT;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Whether a certificate still holds. */
@Path("certificates")
@Produces("application/json")
@RequestScoped
public class OwnerCertificateStatusResource {
    private static final String JWT = "application/vc+jwt";

    public record CertificateCheck(
            @Schema(description = "Of the certificate's file, in hex")
            String sha256) {}

    @Inject
    private OwnerCertificateService ownerCertificateService;

    @Inject
    private CredentialStatusListService credentialStatusListService;

    @Inject
    private AnonymousRateLimits rateLimits;

    @Inject
    private HttpServletRequest http;

    @POST
    @Path("checks")
    @Consumes("application/json")
    @Operation(operationId = "checkCertificate", summary = "Check whether a certificate is still valid")
    @APIResponseSchema(value = OwnableItemResponse.class, responseCode = "200")
    public JsonObject check(CertificateCheck request, @BeanParam ResponseLanguage language) {
        return ownerCertificateService
                .check(request.sha256())
                .map(known -> OwnableItemJson.ofCertificate(known.item(), language.ofConsumer(), known.holds()))
                .orElseThrow(RequestValidation::notFound);
    }

    @GET
    @Produces({"application/json", "application/ld+json", "application/vc", JWT})
    @Path("status/{ref}/{purpose}/{list}")
    @Operation(
            operationId = "getStatusList",
            summary = "Get a revocation or suspension list of certificates",
            description = "Each credential names the addresses of its lists.")
    @APIResponse(
            responseCode = "200",
            description = "A W3C Bitstring Status List",
            content = {
                @Content(
                        mediaType = "application/json",
                        schema = @Schema(type = SchemaType.OBJECT, description = "A BitstringStatusListCredential")),
                @Content(mediaType = "application/ld+json"),
                @Content(mediaType = "application/vc"),
                @Content(mediaType = JWT)
            })
    public Response status(
            @PathParam("ref") @Parameter(description = "The batch") String ref,
            @PathParam("purpose") @Parameter(description = "revocation or suspension") String purpose,
            @PathParam("list") int list,
            @QueryParam("format") @DefaultValue("") @Parameter(description = "jwt for a list that is secured as a JWT")
                    String format) {
        OwnerRequestSupport.unlessTooSoon(rateLimits.readStatusList(ClientAddress.of(http)));
        RequestValidation.requireOneOf("format", format, List.of("jwt"));
        boolean jwt =
                format.equals("jwt") || String.valueOf(http.getHeader("Accept")).startsWith(JWT);
        Response.ResponseBuilder answer = Response.ok(credentialStatusListService
                        .list(new BatchRef(ref), purpose, list, jwt)
                        .orElseThrow(RequestValidation::notFound))
                .header("Access-Control-Allow-Origin", "*")
                .header("Vary", "Accept");
        return (jwt ? answer.type(JWT) : answer).build();
    }
}
