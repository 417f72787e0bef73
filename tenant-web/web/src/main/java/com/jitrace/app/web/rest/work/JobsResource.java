package com.jitrace.app.web.rest.work;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobHistoryService;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.web.rest.FileDownloads;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestExceptionMapper;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.headers.Header;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.jspecify.annotations.Nullable;

/** Jobs of the signed-in organisation. */
@Path("jobs")
@Produces("application/json")
@RequestScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class JobsResource {
    @Inject
    private JobService jobService;

    @Inject
    private JobHistoryService jobHistoryService;

    @GET
    @Allowed({
        Role.OPERATOR,
        Role.BRAND_ADMIN,
        Role.BRAND_USER,
        Role.DISTRIBUTOR,
        Role.SUPPLIER,
        Role.CLERK,
        Role.AUDITOR
    })
    @Operation(
            operationId = "listJobs",
            summary = "List jobs",
            description = "Newest first, " + JobService.ROWS_MAX + " in an answer.")
    @APIResponse(
            responseCode = "200",
            headers =
                    @Header(
                            name = "Link",
                            description = OlderRowsLink.LINK,
                            schema = @Schema(type = SchemaType.STRING)),
            content = @Content(schema = @Schema(implementation = JobResponse[].class)))
    public Response newest(
            @QueryParam("before") @Parameter(description = OlderRowsLink.BEFORE) @Nullable String before) {
        List<Job> rows = before == null
                ? jobService.newest()
                : jobHistoryService.page(before).orElseThrow(OlderRowsLink::unknownRow);
        return OlderRowsLink.answer(
                rows.stream().map(JobResponse::of).toList(), JobService.ROWS_MAX, last -> "jobs?before=" + last.id());
    }

    @GET
    @Path("{id}")
    @Allowed({
        Role.OPERATOR,
        Role.BRAND_ADMIN,
        Role.BRAND_USER,
        Role.DISTRIBUTOR,
        Role.SUPPLIER,
        Role.CLERK,
        Role.AUDITOR
    })
    @Operation(operationId = "getJob", summary = "Get a job's state, progress and result")
    public JobResponse one(@PathParam("id") String id) {
        return jobService.find(id).map(JobResponse::of).orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Path("{id}/cancellations")
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(
            operationId = "cancelJob",
            summary = "Cancel a job",
            description = "For whoever started it, and for administrators. A job that has ended answers 409 JOB_OVER.")
    @APIResponseSchema(value = JobResponse.class, responseCode = "202")
    public Response cancel(@PathParam("id") String id) {
        JobService.Cancelling outcome = jobService.cancel(id);
        if (outcome instanceof JobService.Cancelled || outcome instanceof JobService.Stopping) {
            return Response.accepted(one(id))
                    .location(URI.create("/api/v1/jobs/" + id))
                    .build();
        } else if (outcome instanceof JobService.Over) {
            return RestExceptionMapper.response(
                    new Problem(409, "JOB_OVER", "Too late", "The job was over before it could be cancelled."));
        } else if (outcome instanceof JobService.NotYours) {
            return RestExceptionMapper.response(new Problem(
                    403, "NOT_YOUR_JOB", "Not your job", "Whoever started it or an administrator cancels it."));
        }
        throw RequestValidation.notFound();
    }

    @GET
    @Path("{id}/result")
    @Produces("*/*")
    @Operation(
            operationId = "downloadJobResult",
            summary = "Download a job's file",
            description = "Until the file is deleted.")
    @APIResponse(
            responseCode = "200",
            description = "The file, with its own media type",
            content = @Content(mediaType = "*/*"))
    public Response result(@PathParam("id") String id) {
        return jobService.result(id).map(FileDownloads::stream).orElseThrow(RequestValidation::notFound);
    }
}
