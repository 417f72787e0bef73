package com.jitrace.app.web.rest.catalogue;

import com.jitrace.app.goods.media.PictureService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestExceptionMapper;
import com.jitrace.app.web.security.operation.RequestBodySizeLimit;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Pictures of the signed-in brand's products. */
@Path("pictures")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class PicturesResource {
    private static final int UNSUPPORTED = 415;
    private static final int UNPROCESSABLE = 422;

    public record StoredPicture(
            @Schema(description = "The SHA-256 by which a product refers to it")
            String picture) {}

    @Inject
    private PictureService pictureService;

    @POST
    @Consumes(MediaType.WILDCARD)
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(
            operationId = "uploadPicture",
            summary = "Upload a picture",
            description = "JPEG, PNG or WebP of up to 8 MB. The bytes decide about the format, not the Content-Type.")
    @APIResponseSchema(value = StoredPicture.class, responseCode = "201")
    public Response take(byte[] upload) {
        return switch (pictureService.take(upload)) {
            case PictureService.Taken taken ->
                Response.status(Response.Status.CREATED)
                        .entity(new StoredPicture(taken.hash()))
                        .build();
            case PictureService.NoSpace full ->
                RestExceptionMapper.response(new Problem(
                        UNPROCESSABLE,
                        "PICTURE_NO_SPACE",
                        "No room for more pictures",
                        "Your pictures take " + (PictureService.SPACE_BYTES_MAX >> 20)
                                + " MB together. Use one that you have uploaded before."));
            case PictureService.NotTaken unreadable ->
                RestExceptionMapper.response(new Problem(
                        UNSUPPORTED,
                        "PICTURE",
                        "Not a picture that is taken here",
                        "Send a whole JPEG, PNG or WebP picture of at most " + (PictureService.UPLOAD_BYTES_MAX >> 20)
                                + " MB and 100 megapixels."));
        };
    }
}
