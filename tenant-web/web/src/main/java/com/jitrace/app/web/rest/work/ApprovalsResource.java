package com.jitrace.app.web.rest.work;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestExceptionMapper;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Requests under the two-person rule that the signed-in user made or can decide. */
@Path("approvals")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ApprovalsResource {
    @Schema(description = "A request that a second person must decide")
    public record ApprovalAnswer(
            String id,
            String kind,

            @Schema(description = "What it is about, for example the reference of a batch")
            String subject,

            @Schema(description = "What is asked for; the fields depend on the kind")
            JsonObject content,

            ApprovalRequest.State state,
            @Schema(description = "A person's name") String askedBy,
            @Schema(description = "Milliseconds since 1970") long askedAt,

            @Schema(description = "A person's name; empty while it waits")
            String decidedBy,

            @Schema(description = "Milliseconds since 1970, or 0")
            long decidedAt,

            @Schema(
                    description =
                            "What came of it, such as job: or submission: and its id; empty while it waits and when it was declined")
            String outcome) {

        static ApprovalAnswer of(ApprovalRequest request) {
            return new ApprovalAnswer(
                    request.id(),
                    request.kind(),
                    request.subject(),
                    JsonFactory.read(request.content().toString()),
                    request.state(),
                    request.askedByName(),
                    request.askedAt(),
                    request.decidedByName(),
                    request.decidedAt(),
                    request.outcome());
        }
    }

    public record ApprovalDecision(
            @Schema(description = "false declines the request")
            boolean approve) {}

    @Inject
    private ApprovalService approvalService;

    @GET
    @Operation(
            operationId = "listApprovals",
            summary = "List requests that need two people",
            description = "Those that the caller made or can decide, newest first.")
    @APIResponseSchema(value = ApprovalAnswer[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        return slice.list(ApprovalService.ROWS_MAX, approvalService::list, ApprovalAnswer::of);
    }

    @GET
    @Path("{id}")
    @Operation(operationId = "getApproval", summary = "Get a request that needs two people")
    public ApprovalAnswer one(@PathParam("id") String id) {
        return approvalService.find(id).map(ApprovalAnswer::of).orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Path("{id}/decisions")
    @Consumes("application/json")
    @Operation(
            operationId = "decideApproval",
            summary = "Approve or decline a request",
            description =
                    "Not for the person who made it. An approved request is executed at once, or becomes a job or a submission, as outcome tells.")
    @RequestBody(content = @Content(example = """
            {"approve": true}
            """))
    @APIResponseSchema(value = ApprovalAnswer.class, responseCode = "200")
    public Response decide(@PathParam("id") String id, ApprovalDecision decision) {
        return answer(approvalService.decide(id, decision.approve()));
    }

    private static Response answer(ApprovalService.Decision decision) {
        if (decision instanceof ApprovalService.Decided decided) {
            return Response.ok(ApprovalAnswer.of(decided.request())).build();
        } else if (decision instanceof ApprovalService.Hindered hindered) {
            return RestResponses.refused(
                    "HINDERED",
                    "It cannot be done now",
                    List.of(RestResponses.Fault.of(
                            "", hindered.code(), hindered.arguments().toArray())));
        } else if (decision instanceof ApprovalService.OwnRequest) {
            return RestExceptionMapper.response(new Problem(
                    403, "OWN_REQUEST", "Your own request", "Somebody else must decide what you asked for."));
        } else if (decision instanceof ApprovalService.AlreadyDecided already) {
            return RestExceptionMapper.response(new Problem(
                    409,
                    "ALREADY_DECIDED",
                    "Decided before",
                    "The request is " + already.request().state() + " since before."));
        }
        throw RequestValidation.notFound();
    }
}
