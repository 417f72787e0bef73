package com.jitrace.app.web.rest.cases;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.casefacts.CaseItemGroup;
import com.jitrace.app.channel.casefacts.DailyCheckCount;
import com.jitrace.app.channel.casework.AlertCaseActionKind;
import com.jitrace.app.channel.casework.CaseDecision;
import com.jitrace.app.channel.casework.CaseFile;
import com.jitrace.app.channel.casework.CaseViewService;
import com.jitrace.app.channel.evidence.AlertEvidenceFileService;
import com.jitrace.app.channel.evidence.EvidencePdfOptions;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.consumer.ProblemReportsResource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.jspecify.annotations.Nullable;

/** What is known about an alert, and its evidence. */
@Path("alerts")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class AlertFactsAndEvidenceResource {
    private static final int ROWS_MAX = 200;

    @Schema(description = "What people did about an alert")
    public record CaseAnswer(
            long alert,

            @Schema(description = "The account that works on it, or empty")
            String assignee,

            @Schema(description = "Empty while it is open") String decision,

            @Schema(description = "The decisions that fit this alert")
            List<CaseDecision> decisions,

            @Schema(description = "Oldest first") List<CaseStepAnswer> steps) {}

    public record CaseStepAnswer(
            AlertCaseActionKind step,

            @Schema(description = "A colleague's name, or the partner's")
            String who,

            @Schema(
                    description =
                            "The assignee's or partner's name, the photo's SHA-256, the report's reference, the decision, or empty")
            String subject,

            String words,
            @Schema(description = "Milliseconds since 1970") long at) {}

    @Inject
    private CaseViewService caseViewService;

    @Inject
    private AlertEvidenceFileService alertEvidenceFileService;

    @GET
    @Path("{id}/case")
    @Operation(operationId = "getCase", summary = "Get what people did about an alert")
    public CaseAnswer one(@PathParam("id") String id) {
        CaseFile file = caseViewService.find(CaseRequestParsing.id(id)).orElseThrow(RequestValidation::notFound);
        Alert alert = file.alert();
        return new CaseAnswer(
                alert.id(),
                alert.assignee(),
                alert.decision(),
                CaseDecision.of(alert),
                file.entries().stream()
                        .map(entry -> new CaseStepAnswer(
                                entry.step(), entry.who(), entry.subject(), entry.words(), entry.at()))
                        .toList());
    }

    @GET
    @Path("{id}/items")
    @Operation(
            operationId = "listCaseItems",
            summary = "List a case's items with units and shipments",
            description = "200 in an answer, 10,000 in all.")
    @APIResponseSchema(value = CaseItemRange[].class, responseCode = "200")
    public Response items(@PathParam("id") String id, @BeanParam PageParameters slice) {
        List<CaseItemGroup> lines = caseViewService
                .items(CaseRequestParsing.id(id))
                .orElseThrow(RequestValidation::notFound)
                .lines();
        return slice.list(ROWS_MAX, offset -> lines.stream().skip(offset).toList(), CaseItemRange::of);
    }

    @GET
    @Path("{id}/items.csv")
    @Operation(
            operationId = "downloadCaseItems",
            summary = "Download a case's items",
            description = "For people: items are counted from 1.")
    @Produces({"text/csv", "application/json"})
    @APIResponse(responseCode = "200", description = "The items", content = @Content(mediaType = "text/csv"))
    public Response csv(@PathParam("id") String id, @BeanParam ResponseLanguage language) {
        String csv = alertEvidenceFileService
                .list(CaseRequestParsing.id(id), language.chosen())
                .orElseThrow(RequestValidation::notFound);
        return download(csv.getBytes(StandardCharsets.UTF_8), "text/csv; charset=UTF-8", "case-" + id + ".csv");
    }

    @GET
    @Path("{id}/checks")
    @Operation(
            operationId = "listCaseChecks",
            summary = "List the checks of a case's items by day and place",
            description = "Newest first; 200 in an answer, 2,000 in all.")
    @APIResponseSchema(value = ChecksOfDay[].class, responseCode = "200")
    public Response checks(@PathParam("id") String id, @BeanParam PageParameters slice) {
        List<DailyCheckCount> days =
                caseViewService.checks(CaseRequestParsing.id(id)).orElseThrow(RequestValidation::notFound);
        return slice.list(ROWS_MAX, offset -> days.stream().skip(offset).toList(), ChecksOfDay::of);
    }

    @GET
    @Path("{id}/reports")
    @Operation(
            operationId = "listCaseReports",
            summary = "List a case's reports of consumers",
            description = "Newest first, 200 in an answer.")
    @APIResponseSchema(value = ProblemReportsResource.ConsumerReport[].class, responseCode = "200")
    public Response reports(@PathParam("id") String id, @BeanParam PageParameters slice) {
        return slice.list(
                ROWS_MAX,
                offset -> caseViewService
                        .list(CaseRequestParsing.id(id), offset, ROWS_MAX)
                        .orElseThrow(RequestValidation::notFound),
                report -> ProblemReportsResource.ConsumerReport.of(report, Optional.empty()));
    }

    @GET
    @Path("{id}/photos/{sha256}")
    @Operation(operationId = "getCasePhoto", summary = "Get a photo of a case")
    @Produces({"image/jpeg", "application/json"})
    @APIResponse(responseCode = "200", description = "The photo", content = @Content(mediaType = "image/jpeg"))
    public Response photo(@PathParam("id") String id, @PathParam("sha256") String hash) {
        return Response.ok(
                        caseViewService
                                .one(CaseRequestParsing.id(id), hash)
                                .orElseThrow(RequestValidation::notFound)
                                .jpeg(),
                        "image/jpeg")
                .build();
    }

    @GET
    @Path("{id}/evidence")
    @Operation(
            operationId = "downloadCaseEvidence",
            summary = "Download a case as a PDF with proofs",
            description = "It has only the photos and reports that the request names.")
    @Produces({"application/pdf", "application/json"})
    @APIResponse(responseCode = "200", description = "The evidence", content = @Content(mediaType = "application/pdf"))
    public Response pdf(
            @PathParam("id") String id,
            @BeanParam ResponseLanguage language,
            @QueryParam("notes") @Parameter(description = "true adds the internal notes") @Nullable String notes,
            @QueryParam("photo") @Parameter(description = "The SHA-256 of a photo; may be repeated")
                    List<String> photos,
            @QueryParam("report") @Parameter(description = "The id of a report; may be given 10 times")
                    List<String> reports) {
        if (reports.size() > EvidencePdfOptions.REPORTS_MAX) {
            throw RequestValidation.refuse(
                    "REPORTS", "A PDF has at most " + EvidencePdfOptions.REPORTS_MAX + " reports.");
        }
        EvidencePdfOptions choice = new EvidencePdfOptions(language.chosen(), "true".equals(notes), photos, reports);
        return download(
                alertEvidenceFileService
                        .read(CaseRequestParsing.id(id), choice)
                        .orElseThrow(RequestValidation::notFound),
                "application/pdf",
                "case-" + id + ".pdf");
    }

    private static Response download(byte[] content, String type, String name) {
        return Response.ok(content, type)
                .header("Content-Disposition", "attachment; filename=\"" + name + "\"")
                .header("Cache-Control", "no-store")
                .build();
    }
}
