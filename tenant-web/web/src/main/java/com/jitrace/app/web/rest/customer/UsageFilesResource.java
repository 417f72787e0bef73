package com.jitrace.app.web.rest.customer;

import com.jitrace.app.governance.customer.UsageFileService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.web.rest.work.JobResponse;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The operators' files for invoices. */
@Path("usage-files")
@Produces("application/json")
@RequestScoped
@Allowed(Role.OPERATOR)
public class UsageFilesResource {
    public record UsageFileRequest(
            @Schema(description = "Like 2026-12, in UTC") String month) {}

    @Inject
    private UsageFileService usageFileService;

    @POST
    @Consumes("application/json")
    @Operation(
            operationId = "orderUsageFile",
            summary = "Order a month's usage of all brands as CSV",
            description = """
            | column | content |
            |---|---|
            | `month`, `brand_id`, `brand` | year and month; the organisation's id and name |
            | `plan`, `price` | the brand's plan and its price at the time of export |
            | `codes_granted` | codes in licences that the operators finished signing in the month |
            | `codes_issued` | codes in batches that became final in the month, including cancelled codes |
            | `records` | entries about the brand's items, by anybody; one entry can name many items |
            | `checks` | [counted checks](/manual/docs/protect/consumer-page.md#counted-checks) of consumers |
            | `stored_bytes` | size of pictures, documents and videos at the time of export |
            | `status` | `active`, `suspended` or `left` at the time of export, or `incomplete` |\
            """)
    @APIResponseSchema(value = JobResponse.class, responseCode = "202")
    public Response order(UsageFileRequest request) {
        Job job = usageFileService.order(CustomerRequestChecks.month(request.month()));
        return Response.accepted(JobResponse.of(job))
                .location(URI.create("/api/v1/jobs/" + job.id()))
                .build();
    }
}
