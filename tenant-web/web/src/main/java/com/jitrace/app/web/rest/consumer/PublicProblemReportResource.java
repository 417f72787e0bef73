package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportDescription;
import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.consumer.report.ProblemReportService;
import com.jitrace.app.consumer.report.ReportedPlace;
import com.jitrace.app.consumer.reportpdf.VerdictSnapshotService;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Languages;
import com.jitrace.app.web.publicpage.ProblemReportUrl;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestExceptionMapper;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** A consumer's report through an API client, without sign-in and without photos. */
@Path("items/{gtin}/{serial}/reports")
@Produces("application/json")
@RequestScoped
public class PublicProblemReportResource {
    private static final int TOO_MANY = 429;

    public record ConsumerReportRequest(
            @Schema(implementation = ProblemReportKind.class)
            String kind,

            Optional<String> details,

            @Schema(description = "Where the item was seen or bought")
            Optional<String> shop,

            @Schema(description = "An ISO 3166-2 code like DE-HH, or the name of one region")
            Optional<String> region,

            Optional<String> city,

            @Schema(description = "The consumer's language: en or zh-CN")
            Optional<String> language) {}

    public record ConsumerReportReceipt(
            String reference,

            @Schema(description = "The secret link to the report's status page")
            String status,

            @Schema(
                    description =
                            "The secret link to the report as a PDF. A program posts the part after `#` as the form field `secret`")
            String evidence) {}

    @Inject
    private ProblemReportService problemReportService;

    @Inject
    private VerdictSnapshotService verdictSnapshotService;

    @Inject
    private AnonymousRateLimits rateLimits;

    @Inject
    private HttpServletRequest http;

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(
            operationId = "reportProblem",
            summary = "Report a problem with an item",
            description = "Without photos.")
    @APIResponseSchema(value = ConsumerReportReceipt.class, responseCode = "201")
    public Response report(@BeanParam ItemPathParameters address, ConsumerReportRequest request) {
        address.refuseMalformedGtin();
        ProblemReportKind kind = ProblemReportKind.named(request.kind())
                .orElseThrow(() -> RequestValidation.refuse(
                        "KIND", "The kind is one of " + List.of(ProblemReportKind.values()) + "."));
        ReportedPlace place = ReportedPlace.read(
                        request.region().orElse(""), request.city().orElse(""))
                .orElseThrow(() -> RequestValidation.refuse(
                        "REGION", "The region must be an ISO 3166-2 code like DE-HH, or the name of one region."));
        long wait = rateLimits.report(ClientAddress.of(http));
        if (wait > 0) {
            throw new WebApplicationException(RestExceptionMapper.response(new Problem(
                    TOO_MANY, "TOO_MANY", "Too many reports", "Wait " + wait + " seconds, then try again.")));
        }
        String gtin = address.gtin();
        String serial = address.serial();
        Language language = request.language().flatMap(Languages::ofConsumer).orElse(Language.ENGLISH);
        VerdictSnapshotService.Fixed fixed =
                verdictSnapshotService.fix(Optional.of(gtin), serial, place.location(), language);
        ProblemReportService.Outcome outcome = problemReportService.report(
                new ProblemReport.Subject(gtin, serial, fixed.seen()),
                new ProblemReportDescription(
                        kind, request.details().orElse(""), request.shop().orElse(""), place.region(), place.city()),
                List.of(),
                fixed.answered());
        if (outcome instanceof ProblemReportService.NotReported not) {
            return RestResponses.refused(
                    "NOT_REPORTED",
                    "Nothing was kept",
                    not.codes().stream()
                            .map(code -> RestResponses.Fault.of("report", code))
                            .toList());
        }
        ProblemReportService.Reported kept = (ProblemReportService.Reported) outcome;
        ProblemReportUrl link = ProblemReportUrl.ofStored(gtin, serial, kept.token());
        return Response.status(Response.Status.CREATED)
                .entity(new ConsumerReportReceipt(kept.reference(), link.statusLink(), link.paperLink()))
                .build();
    }
}
