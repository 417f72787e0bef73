package com.jitrace.app.web.rest.part;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.part.PartFileService;
import com.jitrace.app.web.rest.FileDownloads;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.catalogue.MediaResource;
import com.jitrace.app.web.security.operation.RequestBodySizeLimit;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Drawings and certificates of parts, and the files of attachments and steps. */
@Path("partfiles")
@Produces({"application/json", "application/pdf", "image/jpeg"})
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER})
public class PartFilesResource {
    @Inject
    private PartFileService partFileService;

    @POST
    @Consumes(MediaType.WILDCARD)
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(
            operationId = "uploadPartFile",
            summary = "Upload a document or picture",
            description =
                    "A PDF of up to 10 MB or a picture, which is redrawn. Specifications, records, attachments and steps name the SHA-256 of the answer.")
    @APIResponseSchema(value = MediaResource.StoredFile.class, responseCode = "201")
    public Response take(InputStream upload) {
        return MediaResource.answer(partFileService.take(upload));
    }

    @GET
    @Path("{sha256}")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
    @Operation(
            operationId = "getPartFile",
            summary = "Download a document or picture",
            description = "A file of this organisation's parts, attachments or steps, whether uploaded or received.")
    @APIResponse(
            responseCode = "200",
            description = "The file",
            content = {@Content(mediaType = "application/pdf"), @Content(mediaType = "image/jpeg")})
    public Response find(@PathParam("sha256") String hash) {
        return FileDownloads.of(partFileService.find(hash).orElseThrow(RequestValidation::notFound));
    }

    @GET
    @Path("{party}/{product}/{sha256}")
    @Allowed(Role.SUPPLIER)
    @Operation(
            operationId = "getPartDrawing",
            summary = "Download a manufacturer's drawing",
            description =
                    "A drawing or document of a part number for which the supplier, as this party, has been granted codes.")
    @APIResponse(responseCode = "200", description = "The file", content = @Content(mediaType = "application/pdf"))
    public Response drawing(
            @PathParam("party") String party, @PathParam("product") String product, @PathParam("sha256") String hash) {
        return FileDownloads.of(partFileService
                .findDrawing(new PartyId(party), new ProductId(product), hash)
                .orElseThrow(RequestValidation::notFound));
    }
}
