package com.jitrace.app.web.rest.passport;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.passport.format.PassportChange;
import com.jitrace.app.passport.reading.EditablePassport;
import com.jitrace.app.passport.reading.PassportListService;
import com.jitrace.app.passport.version.PassportDraft;
import com.jitrace.app.passport.writing.PassportResult;
import com.jitrace.app.passport.writing.PassportService;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Changes of the signed-in brand's passports that are not published. */
@Path("passport-drafts")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class PassportDraftsResource {
    public record PassportDraftRequest(
            @Schema(description = PassportsResource.SUBJECT) String subject,
            @Schema(description = PassportsResource.PACK) Optional<String> pack,

            @Schema(description = "All changes, by the ids of fields; none discards the draft")
            Map<String, String> values) {}

    public record DraftPublicationRequest(
            @Schema(description = PassportsResource.SUBJECT) String subject) {}

    public record DraftSaved(
            @Schema(description = "What would stop its publication")
            List<RestResponses.Fault> problems) {
        static DraftSaved of(PassportResult.Drafted drafted) {
            return new DraftSaved(drafted.problems().stream()
                    .map(one -> new RestResponses.Fault(one.field(), one.code(), one.in(Texts.in(Language.ENGLISH))))
                    .toList());
        }
    }

    @Inject
    private PassportService passportService;

    @Inject
    private PassportListService passportListService;

    @GET
    @Operation(operationId = "listPassportDrafts", summary = "List drafts, newest first")
    @APIResponseSchema(value = PassportsResource.PassportSummary[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        return slice.list(
                PassportListService.ROWS_MAX,
                offset -> passportListService.drafts(offset, PassportListService.ROWS_MAX),
                row -> PassportsResource.PassportSummary.of(row, Map.of()));
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @Operation(operationId = "savePassportDraft", summary = "Replace a passport's draft")
    @APIResponseSchema(value = DraftSaved.class, responseCode = "200")
    public Response save(PassportDraftRequest request) {
        return PassportsResource.answer(passportService.draft(
                request.pack().orElse(""), PassportChange.of(request.subject(), request.values()), Language.ENGLISH));
    }

    @POST
    @Path("publications")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @Operation(operationId = "publishPassportDraft", summary = "Publish a draft")
    @APIResponseSchema(value = PassportsResource.PassportsWritten.class, responseCode = "202")
    @APIResponse(
            responseCode = "200",
            description = "Nothing differed",
            content =
                    @Content(
                            mediaType = "application/json",
                            schema = @Schema(implementation = PassportsResource.PassportsWritten.class)))
    public Response publish(DraftPublicationRequest request) {
        PassportDraft draft = passportListService
                .find(request.subject(), "")
                .flatMap(EditablePassport::draft)
                .orElseThrow(RequestValidation::notFound);
        return PassportsResource.answer(passportService.publish(
                draft.pack(), PassportChange.of(request.subject(), draft.values()), Language.ENGLISH));
    }
}
