package com.jitrace.app.web.rest.catalogue;

import com.jitrace.app.web.security.BodyLimit;
import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.goods.media.ProductFiles;
import com.jitrace.app.goods.media.TakingFiles;
import com.jitrace.app.goods.media.kind.Fault;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestProblems;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;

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

    @Inject
    private TakingFiles taking;

    @Inject
    private ProductFiles files;

    @Inject
    private CurrentUser user;

    /** The uploaded files, newest first, and the used and available space. */
    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public JsonObject all() {
        JsonArrayBuilder rows = JsonFactory.array();
        files.all(user.required().organisation())
                .forEach(file -> rows.add(JsonFactory.object()
                        .add("sha256", file.hash())
                        .add("mediaType", file.kind().mediaType())
                        .add("bytes", file.bytes())
                        .add("addedAt", file.addedAt())
                        .add("public", file.isPublic())));
        return JsonFactory.object()
                .add("bytes", files.bytes(user.required().organisation()))
                .add("bytesMax", TakingFiles.SPACE_BYTES_MAX)
                .add("files", rows)
                .build();
    }

    /**
     * Stores the body: a PDF document of up to 10 MB, or an MP4 or WebM video of up to 50 MB. The bytes decide about the kind, not the request's
     * Content-Type. The answer has the SHA-256 by which product data refer to the file.
     */
    @POST
    @Consumes(MediaType.WILDCARD)
    @NeedsScope(Scope.CATALOGUE)
    @BodyLimit(mebibytes = 50)
    public Response take(InputStream upload) {
        return answer(taking.take(upload));
    }

    public static Response answer(TakingFiles.Taking outcome) {
        if (outcome instanceof TakingFiles.Taken taken) {
            return Response.status(Response.Status.CREATED)
                    .entity(JsonFactory.object()
                            .add("sha256", taken.hash())
                            .add("mediaType", taken.kind().mediaType())
                            .add("bytes", taken.bytes())
                            .build())
                    .build();
        }
        return refused((TakingFiles.NotTaken) outcome);
    }

    private static Response refused(TakingFiles.NotTaken why) {
        String code = why.reason().replaceFirst("^(part[.])?file[.-]", "");
        Response answer = RestProblems.response(new Problem(
                status(why.reason()),
                "FILE_" + code.toUpperCase(java.util.Locale.ROOT).replace('-', '_'),
                "Not a file that is taken here",
                Texts.in(Language.ENGLISH).say(why.reason(), why.megabytesMax())));
        return why.reason().equals(TakingFiles.BUSY)
                ? Response.fromResponse(answer)
                        .header("Retry-After", BUSY_SECONDS)
                        .build()
                : answer;
    }

    private static int status(String reason) {
        if (reason.equals(Fault.UNKNOWN.key())) {
            return UNSUPPORTED;
        } else if (reason.equals(Fault.TOO_LARGE.key())) {
            return TOO_LARGE;
        }
        return reason.equals(TakingFiles.BUSY) ? UNAVAILABLE : UNPROCESSABLE;
    }
}
