package com.jitrace.app.web.rest.catalogue;

import com.jitrace.app.goods.media.MediaFileFinder;
import com.jitrace.app.goods.media.MediaUploadService;
import com.jitrace.app.goods.media.kind.MediaRefusalReason;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestExceptionMapper;
import com.jitrace.app.web.security.operation.RequestBodySizeLimit;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Documents and videos of the signed-in brand's products. */
@Path("media")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class MediaResource {
    private static final int BUSY_SECONDS = 10;
    private static final int TOO_LARGE = 413;
    private static final int UNSUPPORTED = 415;
    private static final int UNPROCESSABLE = 422;
    private static final int UNAVAILABLE = 503;

    public record MediaLibrary(long bytes, long bytesMax, List<LibraryFile> files) {}

    public record LibraryFile(
            String sha256,
            String mediaType,
            long bytes,
            @Schema(description = "Milliseconds since 1970") long addedAt,
            @JsonbProperty("public") boolean published) {}

    public record StoredFile(
            @Schema(description = "By this, other requests refer to the file")
            String sha256,

            String mediaType,
            long bytes) {}

    @Inject
    private MediaUploadService mediaUploadService;

    @Inject
    private MediaFileFinder mediaFileFinder;

    @Inject
    private CurrentUser user;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(
            operationId = "listMedia",
            summary = "List documents and videos",
            description = "Newest first, with the used and the available space.")
    public MediaLibrary all() {
        OrganisationId brand = user.required().organisation();
        return new MediaLibrary(
                mediaFileFinder.bytes(brand),
                MediaUploadService.SPACE_BYTES_MAX,
                mediaFileFinder.all(brand).stream()
                        .map(file -> new LibraryFile(
                                file.hash(), file.kind().mediaType(), file.bytes(), file.addedAt(), file.isPublic()))
                        .toList());
    }

    @POST
    @Consumes(MediaType.WILDCARD)
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @RequestBodySizeLimit(mebibytes = 50)
    @Operation(
            operationId = "uploadMedia",
            summary = "Upload a document or video",
            description =
                    "A PDF of up to 10 MB, or an MP4 or WebM of up to 50 MB. The bytes decide about the kind, not the Content-Type.")
    @APIResponseSchema(value = StoredFile.class, responseCode = "201")
    public Response take(InputStream upload) {
        return answer(mediaUploadService.take(upload));
    }

    /** 201 with {@link StoredFile}, or the problem. */
    public static Response answer(MediaUploadService.Taking outcome) {
        return switch (outcome) {
            case MediaUploadService.Taken taken ->
                Response.status(Response.Status.CREATED)
                        .entity(new StoredFile(taken.hash(), taken.kind().mediaType(), taken.bytes()))
                        .build();
            case MediaUploadService.NotTaken why -> refused(why);
        };
    }

    private static Response refused(MediaUploadService.NotTaken why) {
        String code = why.reason().replaceFirst("^(part[.])?file[.-]", "");
        Response answer = RestExceptionMapper.response(new Problem(
                status(why.reason()),
                "FILE_" + code.toUpperCase(java.util.Locale.ROOT).replace('-', '_'),
                "Not a file that is taken here",
                Texts.in(Language.ENGLISH).say(why.reason(), why.megabytesMax())));
        return why.reason().equals(MediaUploadService.BUSY)
                ? Response.fromResponse(answer)
                        .header("Retry-After", BUSY_SECONDS)
                        .build()
                : answer;
    }

    private static int status(String reason) {
        if (reason.equals(MediaRefusalReason.UNKNOWN.key()) || reason.equals(MediaUploadService.NO_DOCUMENT)) {
            return UNSUPPORTED;
        } else if (reason.equals(MediaRefusalReason.TOO_LARGE.key())) {
            return TOO_LARGE;
        }
        return reason.equals(MediaUploadService.BUSY) ? UNAVAILABLE : UNPROCESSABLE;
    }
}
