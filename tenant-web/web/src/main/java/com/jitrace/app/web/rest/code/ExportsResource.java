package com.jitrace.app.web.rest.code;

import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Downloads;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.work.JobsResource;
import com.jitrace.app.goods.code.FetchingCodeExports;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestProblems;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import java.net.URI;

/** Exported codes of the signed-in brand. They are requested at a batch, approved at /approvals, and downloaded here. */
@Path("exports")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ExportsResource {
    @Inject
    private FetchingCodeExports fetching;

    /** The export jobs, newest first. */
    @GET
    @NeedsScope(Scope.CODES)
    public JsonArray all() {
        JsonArrayBuilder rows = JsonFactory.array();
        fetching.exports().forEach(job -> rows.add(JobsResource.json(job)));
        return rows.build();
    }

    /** The log of downloads. */
    @GET
    @Path("downloads")
    @NeedsScope(Scope.CODES)
    public JsonArray downloads() {
        JsonArrayBuilder rows = JsonFactory.array();
        fetching.downloads()
                .forEach(download -> rows.add(JsonFactory.object()
                        .add("batch", download.ref())
                        .add("file", download.fileName())
                        .add("job", download.jobId())
                        .add("rows", download.rowsGiven())
                        .add("sha256", download.sha256())
                        .add("by", download.accountName())
                        .add("at", download.at())));
        return rows.build();
    }

    /** Creates a link to the file of a finished job; it works once and for half an hour. */
    @POST
    @Path("{job}/links")
    @NeedsScope(Scope.CODES)
    public Response link(@PathParam("job") String job) {
        FetchingCodeExports.Linking outcome = fetching.link(job);
        if (outcome instanceof FetchingCodeExports.Linked linked) {
            String href = "/api/v1/exports/links/" + linked.token();
            return Response.created(URI.create(href))
                    .entity(JsonFactory.object()
                            .add("href", href)
                            .add("expiresAt", linked.expiresAt())
                            .build())
                    .build();
        } else if (outcome instanceof FetchingCodeExports.TooMany) {
            return RestProblems.response(new Problem(
                    409,
                    "TOO_MANY_LINKS",
                    "No more links",
                    "An export has " + FetchingCodeExports.LINKS_MAX + " links. Ask for the codes again."));
        }
        throw Requests.notFound();
    }

    /** Sends the file; the link then stops working. For an invalid link, the answer does not tell the cause. */
    @GET
    @Path("links/{token}")
    @Produces("*/*")
    @NeedsScope(Scope.CODES)
    public Response fetch(@PathParam("token") String token, @Context Request request) {
        if (!request.getMethod().equals(HttpMethod.GET)) {
            // JAX-RS calls this method for HEAD too, which must not use up the link.
            return RestProblems.response(Problem.of(405));
        }
        return fetching.fetch(token).map(Downloads::stream).orElseThrow(Requests::notFound);
    }
}
