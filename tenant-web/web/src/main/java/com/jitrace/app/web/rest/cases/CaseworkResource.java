package com.jitrace.app.web.rest.cases;

import com.jitrace.app.channel.casework.CaseDecision;
import com.jitrace.app.channel.casework.CaseDecisionService;
import com.jitrace.app.channel.casework.CaseTimelineEntry;
import com.jitrace.app.channel.casework.CaseworkService;
import com.jitrace.app.channel.question.AlertPartnerQuestionService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.security.operation.RequestBodySizeLimit;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** Work on the alerts of the signed-in brand. */
@Path("alerts")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class CaseworkResource {
    public record CaseAssignmentRequest(
            @Schema(description = "A colleague's account, or empty for nobody")
            String account) {}

    public record CaseNoteRequest(
            @Schema(description = "1 to " + CaseTimelineEntry.WORDS_CHARACTERS_MAX + " characters")
            String words) {}

    public record CaseReportRequest(
            @Schema(description = "The id or the reference of a consumer's report")
            String report) {}

    public record CaseQuestionRequest(
            @Schema(description = "1 to " + CaseTimelineEntry.WORDS_CHARACTERS_MAX + " characters")
            String words,

            @Schema(description = "True sends the partner its items, with units and places")
            boolean withItems) {}

    public record CaseDecisionRequest(
            @Schema(implementation = CaseDecision.class) String decision,

            @Schema(description = "1 to " + CaseTimelineEntry.WORDS_CHARACTERS_MAX + " characters")
            String words) {}

    @Inject
    private CaseworkService caseworkService;

    @Inject
    private CaseDecisionService caseDecisionService;

    @Inject
    private AlertPartnerQuestionService alertPartnerQuestionService;

    @POST
    @Path("{id}/assignments")
    @Consumes("application/json")
    @Operation(operationId = "assignCase", summary = "Give a case to a colleague")
    @APIResponse(responseCode = "204", description = "Stored")
    public Response assign(@PathParam("id") String id, CaseAssignmentRequest request) {
        return CaseRequestParsing.answer(caseworkService.assign(CaseRequestParsing.id(id), request.account()));
    }

    @POST
    @Path("{id}/notes")
    @Consumes("application/json")
    @Operation(operationId = "addCaseNote", summary = "Add an internal note to a case")
    @APIResponse(responseCode = "204", description = "Stored")
    public Response note(@PathParam("id") String id, CaseNoteRequest request) {
        return CaseRequestParsing.answer(caseworkService.note(CaseRequestParsing.id(id), request.words()));
    }

    @POST
    @Path("{id}/photos")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SALESPERSON})
    @Consumes("*/*")
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(
            operationId = "addCasePhoto",
            summary = "Add a photo to a case",
            description = "JPEG, PNG or WebP of up to 8 MB. Only its pixels are kept.")
    @APIResponse(responseCode = "204", description = "Stored")
    public Response photo(
            @PathParam("id") String id,
            @QueryParam("caption") @Parameter(description = "Up to 200 characters") @Nullable String caption,
            byte[] upload) {
        return CaseRequestParsing.answer(
                caseworkService.addPhoto(CaseRequestParsing.id(id), upload, Objects.toString(caption, "")));
    }

    @POST
    @Path("{id}/reports")
    @Consumes("application/json")
    @Operation(operationId = "attachCaseReport", summary = "Attach a consumer's report to a case")
    @APIResponse(responseCode = "204", description = "Stored")
    public Response attach(@PathParam("id") String id, CaseReportRequest request) {
        return CaseRequestParsing.answer(caseworkService.attach(CaseRequestParsing.id(id), request.report()));
    }

    @POST
    @Path("{id}/questions")
    @Consumes("application/json")
    @Operation(
            operationId = "askCasePartner",
            summary = "Ask the partner of a case",
            description = "A further question can follow its answer.")
    @RequestBody(content = @Content(example = """
            {"words": "Who got these?", "withItems": true}
            """))
    @APIResponse(responseCode = "204", description = "Stored")
    public Response ask(@PathParam("id") String id, CaseQuestionRequest request) {
        return CaseRequestParsing.answer(
                alertPartnerQuestionService.ask(CaseRequestParsing.id(id), request.words(), request.withItems()));
    }

    @POST
    @Path("{id}/decisions")
    @Consumes("application/json")
    @Operation(operationId = "decideCase", summary = "Decide a case", description = """
            A decision about one code also marks it. A second decision is refused with ALREADY_DECIDED.

            A successful change to a case returns 204. A refused one stores nothing, and returns 422 with one of \
            these codes:

            | code | meaning |
            |---|---|
            | `WORDS` | the text is empty or too long |
            | `ALREADY_DECIDED`, `ALREADY_ANSWERED` | someone else decided or answered first |
            | `WRONG_DECISION` | the decision does not apply to this alert; `GET /alerts/{id}/case` lists those that \
            do |
            | `NO_COLLEAGUE`, `NO_REPORT` | the account cannot work on cases; no report has this reference |
            | `NOT_A_PHOTO` | the file is not JPEG, PNG or WebP, is too large, or has too long a caption |
            | `TOO_MANY_PHOTOS`, `TOO_MANY_ENTRIES` | the case has 12 photos, or 200 steps |
            | `NOBODY_TO_ASK` | the alert names no partner, or nobody there can sign in and answer |
            | `QUESTION_PENDING` | the last question has no answer yet |\
            """)
    @RequestBody(content = @Content(example = """
            {"decision": "CONFIRMED", "words": "Admitted"}
            """))
    @APIResponse(responseCode = "204", description = "Stored")
    public Response decide(@PathParam("id") String id, CaseDecisionRequest request) {
        return CaseRequestParsing.answer(caseDecisionService.decide(
                CaseRequestParsing.id(id),
                CaseRequestParsing.constant(CaseDecision.class, "decision", request.decision()),
                request.words()));
    }
}
