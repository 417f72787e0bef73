package com.jitrace.app.web.rest.work;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxHistoryQueries;
import com.jitrace.app.sync.outbox.OutboxMessage;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.work.SubmissionResponse.SubmissionState;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.headers.Header;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** The records that the signed-in organisation sent to the chain. */
@Path("submissions")
@Produces("application/json")
@RequestScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.AUDITOR})
public class SubmissionsResource {
    private static final int ROWS_MAX = 100;

    @Inject
    private Outbox outbox;

    @Inject
    private OutboxHistoryQueries outboxHistoryQueries;

    @Inject
    private CurrentUser user;

    @GET
    @Operation(
            operationId = "listSubmissions",
            summary = "List what was sent to the chain",
            description = "Newest first, " + ROWS_MAX + " in an answer.")
    @APIResponse(
            responseCode = "200",
            headers =
                    @Header(
                            name = "Link",
                            description = OlderRowsLink.LINK,
                            schema = @Schema(type = SchemaType.STRING)),
            content = @Content(schema = @Schema(implementation = SubmissionResponse[].class)))
    public Response newest(
            @QueryParam("state")
                    @Parameter(
                            description = "Only those in this state",
                            schema = @Schema(enumeration = {"WAITING", "FINAL", "REFUSED"}))
                    @Nullable
                    String state,
            @QueryParam("before") @Parameter(description = OlderRowsLink.BEFORE) @Nullable String before,
            @QueryParam("limit") @Parameter(description = "Fewer rows than " + ROWS_MAX) @Nullable String limit) {
        int rowsMax = PageParameters.rows(limit, ROWS_MAX);
        List<SubmissionResponse> rows =
                outboxHistoryQueries
                        .before(user.required().organisation(), OlderRowsLink.before(before), states(state), rowsMax)
                        .stream()
                        .map(row -> SubmissionResponse.of(row, Optional.empty()))
                        .toList();
        String same = (state == null ? "" : "&state=" + state) + (rowsMax < ROWS_MAX ? "&limit=" + rowsMax : "");
        return OlderRowsLink.answer(rows, rowsMax, last -> "submissions?before=" + last.id() + same);
    }

    private static List<OutboxMessage.State> states(@Nullable String wanted) {
        List<OutboxMessage.State> states = Stream.of(OutboxMessage.State.values())
                .filter(state ->
                        wanted == null || SubmissionState.of(state).name().equals(wanted))
                .toList();
        if (states.isEmpty()) {
            throw RequestValidation.refuse("FILTER", "The filter \"state\" must be WAITING, FINAL or REFUSED.");
        }
        return states;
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
    @Operation(
            operationId = "getSubmission",
            summary = "Get the state of a submission",
            description = "WAITING, FINAL with its height, or REFUSED with the chain's reason and what to do.")
    public SubmissionResponse one(
            @PathParam("id") @Parameter(schema = @Schema(type = SchemaType.INTEGER, format = "int64")) String id,
            @BeanParam ResponseLanguage language) {
        if (!id.matches("[0-9]{1,18}")) {
            throw RequestValidation.notFound();
        }
        OutboxMessage row = outbox.find(user.required().organisation(), Long.parseLong(id))
                .orElseThrow(RequestValidation::notFound);
        return SubmissionResponse.of(row, Optional.of(row.advice(Texts.in(language.chosen()))));
    }
}
