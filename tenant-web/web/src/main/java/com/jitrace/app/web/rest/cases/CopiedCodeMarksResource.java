package com.jitrace.app.web.rest.cases;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.casework.CaseDecisionService;
import com.jitrace.app.channel.casework.CaseTimelineEntry;
import com.jitrace.app.channel.casework.CodeCheckHistoryViewService;
import com.jitrace.app.consumer.scananalysis.CodeCopyMark;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** What the signed-in brand says about single codes. */
@Path("marks")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class CopiedCodeMarksResource {
    private static final String ITEM = "An item: its code, link or name like 7F3KQ/12";

    public record CodeMarkRequest(
            @Schema(description = ITEM) String item,
            @Schema(implementation = CodeCopyMark.class) String mark,

            @Schema(description = "1 to " + CaseTimelineEntry.WORDS_CHARACTERS_MAX + " characters")
            String words) {}

    public record CodeMarkAnswer(
            CodeCopyMark mark,
            int checks,
            @Schema(description = "Newest first") List<ChecksOfDay> days,

            @Schema(description = "The alerts about this item alone, newest first")
            List<Long> alerts) {}

    @Inject
    private CodeCheckHistoryViewService codeCheckHistoryViewService;

    @Inject
    private CaseDecisionService caseDecisionService;

    @GET
    @Operation(operationId = "getCodeMark", summary = "Get a code's mark, checks and alerts")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public CodeMarkAnswer one(
            @QueryParam("item") @Parameter(required = true, description = ITEM) @Nullable String item) {
        CodeCheckHistoryViewService.CodeChecks code = codeCheckHistoryViewService
                .find(RequestValidation.text(Optional.ofNullable(item), "item"))
                .orElseThrow(RequestValidation::notFound);
        return new CodeMarkAnswer(
                code.history().mark(),
                code.history().checks(),
                code.days().stream().map(ChecksOfDay::of).toList(),
                code.alerts().stream().map(Alert::id).toList());
    }

    @POST
    @Consumes("application/json")
    @Operation(
            operationId = "markCode",
            summary = "Set, change or lift the mark of a code",
            description =
                    "The consumer's page follows at once. NONE lifts the mark; any other decides the open alerts about the code's checks.")
    @RequestBody(content = @Content(example = """
            {"item": "7F3KQ/11", "mark": "COPIED", "words": "Seen twice"}
            """))
    @APIResponse(responseCode = "204", description = "Stored")
    public Response mark(CodeMarkRequest request) {
        return CaseRequestParsing.answer(caseDecisionService.mark(
                request.item(),
                CaseRequestParsing.constant(CodeCopyMark.class, "mark", request.mark()),
                request.words()));
    }
}
