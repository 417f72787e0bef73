package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportDescription;
import com.jitrace.app.consumer.report.ProblemReportFilter;
import com.jitrace.app.consumer.report.ProblemReportHandlingService;
import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.consumer.report.ProblemReportStatus;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.jspecify.annotations.Nullable;

/** Consumers' reports to the signed-in organisation. */
@Path("reports")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR})
public class ProblemReportsResource {
    @Schema(description = "A consumer's report of a problem")
    public record ConsumerReport(
            String id,

            @Schema(description = "By which the consumer knows it")
            String reference,

            String gtin,
            @Schema(description = "The item's code") String serial,

            @Schema(description = "The state of the verdict at that time")
            String seen,

            ProblemReportKind kind,
            String details,
            String shop,
            @Schema(description = "ISO 3166-2, or empty") String region,
            String city,

            @Schema(description = "How to reach the consumer, or empty")
            String contact,

            ProblemReportStatus status,

            @Schema(description = "The organisation's answer, or empty")
            String answer,

            @Schema(description = "Milliseconds since 1970") long time,

            @Schema(description = "Not in lists: the SHA-256 of each photo")
            Optional<List<String>> photos) {

        public static ConsumerReport of(ProblemReport report, Optional<List<String>> photos) {
            ProblemReport.Subject subject = report.subject();
            ProblemReportDescription words = report.words();
            return new ConsumerReport(
                    report.id(),
                    report.reference(),
                    subject.gtin(),
                    subject.serial(),
                    subject.seen(),
                    words.kind(),
                    words.details(),
                    words.shop(),
                    words.region(),
                    words.city(),
                    report.contact(),
                    report.status(),
                    report.answer(),
                    report.reportedAt(),
                    photos);
        }
    }

    public record ConsumerReportReply(
            @Schema(implementation = ProblemReportStatus.class)
            String status,

            @Schema(
                    description = "For the consumer; up to " + ProblemReportHandlingService.ANSWER_CHARACTERS_MAX
                            + " characters")
            Optional<String> answer) {}

    public record ReportClosingRequest(
            @Schema(description = "Ids of up to " + ProblemReportHandlingService.CLOSED_REPORTS_MAX + " reports")
            List<String> reports,

            @Schema(
                    description = "For the consumers; 1 to " + ProblemReportHandlingService.ANSWER_CHARACTERS_MAX
                            + " characters")
            String answer) {}

    public record ReportClosing(
            @Schema(description = "Unknown and closed reports are not counted")
            int closed) {}

    @Inject
    private ProblemReportHandlingService problemReportHandlingService;

    @GET
    @Operation(
            operationId = "listConsumerReports",
            summary = "List consumers' reports",
            description = "Newest first, 200 in an answer.")
    @APIResponseSchema(value = ConsumerReport[].class, responseCode = "200")
    public Response all(
            @BeanParam PageParameters slice,
            @QueryParam("status") @Parameter(description = "NEW, OPEN or CLOSED") @Nullable String status,
            @QueryParam("kind") @Parameter(description = "The kind of report, like COPIED") @Nullable String kind,
            @QueryParam("product") @Parameter(description = "A product's id") @Nullable String product,
            @QueryParam("q")
                    @Parameter(
                            description =
                                    "A reference, or a part of the code, the words, the shop, the city or the product's name")
                    @Nullable
                    String text) {
        if (status != null
                && Arrays.stream(ProblemReportStatus.values())
                        .noneMatch(one -> one.name().equals(status))) {
            throw RequestValidation.refuse("STATUS", "The status is NEW, OPEN or CLOSED.");
        } else if (kind != null && ProblemReportKind.named(kind).isEmpty()) {
            throw RequestValidation.refuse(
                    "KIND", "The kind is one of " + Arrays.toString(ProblemReportKind.values()) + ".");
        }
        ProblemReportFilter filter = new ProblemReportFilter(
                Objects.toString(status, ""),
                Objects.toString(kind, ""),
                new ProductId(Objects.toString(product, "")),
                Objects.toString(text, ""));
        return slice.list(
                ProblemReportHandlingService.ROWS_MAX,
                offset -> problemReportHandlingService.all(filter, offset),
                report -> ConsumerReport.of(report, Optional.empty()));
    }

    @GET
    @Path("{id}")
    @Operation(operationId = "getConsumerReport", summary = "Get a consumer's report with its photos")
    public ConsumerReport one(@PathParam("id") String id) {
        return ConsumerReport.of(
                problemReportHandlingService.find(id).orElseThrow(RequestValidation::notFound),
                Optional.of(problemReportHandlingService.list(id)));
    }

    @POST
    @Path("closings")
    @Consumes("application/json")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR})
    @Operation(
            operationId = "closeConsumerReports",
            summary = "Close many reports with one answer",
            description =
                    "Closing deletes the consumers' contact data. A report that is closed already keeps its answer.")
    public ReportClosing close(ReportClosingRequest request) {
        return new ReportClosing(problemReportHandlingService
                .close(request.reports(), request.answer())
                .orElseThrow(() -> RequestValidation.refuse(
                        "ANSWER",
                        "Send at most " + ProblemReportHandlingService.CLOSED_REPORTS_MAX
                                + " reports, and an answer of 1 to "
                                + ProblemReportHandlingService.ANSWER_CHARACTERS_MAX + " characters.")));
    }

    @POST
    @Path("{id}/answers")
    @Consumes("application/json")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR})
    @Operation(
            operationId = "answerConsumerReport",
            summary = "Answer or close a consumer's report",
            description = "Closing deletes the consumer's contact data.")
    public void answer(@PathParam("id") String id, ConsumerReportReply request) {
        ProblemReportStatus status = Arrays.stream(ProblemReportStatus.values())
                .filter(one -> one.name().equals(request.status()))
                .findFirst()
                .orElseThrow(() -> RequestValidation.refuse("STATUS", "The status is NEW, OPEN or CLOSED."));
        String answer = request.answer().orElse("");
        if (answer.length() > ProblemReportHandlingService.ANSWER_CHARACTERS_MAX) {
            throw RequestValidation.refuse(
                    "ANSWER",
                    "An answer has at most " + ProblemReportHandlingService.ANSWER_CHARACTERS_MAX + " characters.");
        }
        if (!problemReportHandlingService.answer(id, status, answer)) {
            throw RequestValidation.notFound();
        }
    }

    @POST
    @Path("{id}/erasures")
    @Allowed({Role.BRAND_ADMIN, Role.OPERATOR})
    @Operation(operationId = "eraseConsumerReport", summary = "Erase a report's words, photos and contact")
    public void erase(@PathParam("id") String id) {
        if (!problemReportHandlingService.erase(id)) {
            throw RequestValidation.notFound();
        }
    }
}
