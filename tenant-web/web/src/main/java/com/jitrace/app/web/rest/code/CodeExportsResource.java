package com.jitrace.app.web.rest.code;

import com.jitrace.app.goods.code.CodeDownloadService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.FileDownloads;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.work.JobResponse;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestExceptionMapper;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Exported codes of the signed-in brand. They are requested at a batch, approved at /approvals, and downloaded here. */
@Path("exports")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class CodeExportsResource {
    public record CodeDownload(
            String batch,
            String file,
            String job,
            int rows,
            String sha256,
            String by,
            @Schema(description = "Milliseconds since 1970") long at) {}

    public record ExportLink(
            String href,
            @Schema(description = "Milliseconds since 1970") long expiresAt) {}

    @Inject
    private CodeDownloadService codeDownloadService;

    @GET
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "listExports", summary = "List the jobs that wrote exports", description = "Newest first.")
    @APIResponseSchema(value = JobResponse[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        return slice.list(JobService.ROWS_MAX, codeDownloadService::exports, JobResponse::of);
    }

    @GET
    @Path("downloads")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "listDownloads", summary = "List who fetched which codes")
    @APIResponseSchema(value = CodeDownload[].class, responseCode = "200")
    public Response downloads(@BeanParam PageParameters slice) {
        return slice.list(
                CodeDownloadService.ROWS_MAX,
                codeDownloadService::downloads,
                one -> new CodeDownload(
                        one.ref().value(),
                        one.fileName(),
                        one.jobId(),
                        one.rowsGiven(),
                        one.sha256(),
                        one.accountName(),
                        one.at()));
    }

    @POST
    @Path("{job}/links")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(
            operationId = "createExportLink",
            summary = "Make a link to an export",
            description =
                    "It works once, for half an hour, and only for the people who requested and approved the export.")
    @APIResponseSchema(value = ExportLink.class, responseCode = "201")
    public Response link(@PathParam("job") String job) {
        CodeDownloadService.Linking outcome = codeDownloadService.link(job);
        if (outcome instanceof CodeDownloadService.Linked linked) {
            String href = SecretLinkPurpose.CODE_DOWNLOAD.address(linked.token());
            return Response.created(URI.create(href))
                    .entity(new ExportLink(href, linked.expiresAt()))
                    .build();
        } else if (outcome instanceof CodeDownloadService.TooMany) {
            return RestExceptionMapper.response(new Problem(
                    409,
                    "TOO_MANY_LINKS",
                    "No more links",
                    "An export has " + CodeDownloadService.LINKS_MAX + " links. Ask for the codes again."));
        } else if (outcome instanceof CodeDownloadService.NotItsReader) {
            return RestExceptionMapper.response(new Problem(
                    403,
                    "FORBIDDEN",
                    "Not your export",
                    Texts.in(Language.ENGLISH).say("export.not-its-reader")));
        }
        throw RequestValidation.notFound();
    }

    @GET
    @Path("links/{token}")
    @Produces("*/*")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(
            operationId = "downloadExport",
            summary = "Download an export",
            description = "The link then stops working. For an invalid link, the answer does not tell the cause.")
    @APIResponse(responseCode = "200", description = "The file", content = @Content(mediaType = "*/*"))
    public Response fetch(@PathParam("token") String token, @Context HttpServletRequest request) {
        if (!request.getMethod().equals(HttpMethod.GET)) {
            // JAX-RS calls this method for HEAD too, which must not use up the link.
            return RestExceptionMapper.response(Problem.of(405));
        }
        return codeDownloadService.fetch(token).map(FileDownloads::stream).orElseThrow(RequestValidation::notFound);
    }
}
