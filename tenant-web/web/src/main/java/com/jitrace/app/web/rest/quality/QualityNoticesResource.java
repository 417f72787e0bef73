package com.jitrace.app.web.rest.quality;

import com.jitrace.app.insight.stock.OrganisationFeaturesInUseQueries;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.quality.Complaint;
import com.jitrace.app.supply.quality.ComplaintAssignment;
import com.jitrace.app.supply.quality.ComplaintService;
import com.jitrace.app.supply.quality.DefectAndRemedyText;
import com.jitrace.app.supply.quality.EightDReportService;
import com.jitrace.app.supply.quality.FaultSeverity;
import com.jitrace.app.supply.quality.ManufacturerWarningService;
import com.jitrace.app.supply.quality.QualityNotice;
import com.jitrace.app.supply.quality.QualityNoticeFile;
import com.jitrace.app.supply.quality.QualityNoticeHandlingService;
import com.jitrace.app.supply.quality.QualityNoticeService;
import com.jitrace.app.supply.quality.QualityNoticeViewService;
import com.jitrace.app.supply.quality.QualityNoticeWideningService;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.FileDownloads;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.assembly.WhereUsedTotals;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.jspecify.annotations.Nullable;

/** Quality notices about faulty goods: suppliers write them; manufacturers receive them, hold the goods back, request recalls and close them. */
@Path("quality-notices")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.SUPPLIER, Role.BRAND_ADMIN, Role.BRAND_USER})
public class QualityNoticesResource {
    @AcceptsFieldsOf(QualityNoticeSummary.class)
    public record QualityNoticeRequest(
            @Schema(
                    description =
                            "An item (code, link or name), items like 7F3KQ/0-99, a batch, or a lot by its label or by the number in its records")
            String of,

            @Schema(description = "What is wrong, 1 to 1,000 characters")
            String words,

            @Schema(description = "What to do, 1 to 500 characters")
            String remedy,

            @Schema(enumeration = {"CRITICAL", "MAJOR", "MINOR"})
            String severity) {
        DefectAndRemedyText fault() {
            try {
                return new DefectAndRemedyText(words, remedy, FaultSeverity.valueOf(severity));
            } catch (IllegalArgumentException e) {
                throw RequestValidation.refuse(
                        "FINDING",
                        "A notice has words of 1 to " + DefectAndRemedyText.WORDS_CHARACTERS_MAX
                                + " characters, a remedy of 1 to " + DefectAndRemedyText.REMEDY_CHARACTERS_MAX
                                + ", and the severity CRITICAL, MAJOR or MINOR.");
            }
        }
    }

    public record GivenQualityNotice(
            String id,

            @Schema(description = "How many items it concerns")
            long items) {}

    public record QualityNoticeHolds(
            QualityNotice.State state,

            @Schema(description = "The ids of the new holds")
            List<String> holds) {}

    public record QualityNoticeRecallRequest(String reason, String remedy) implements RecallTextFields {}

    public record QualityNoticeRecalls(
            QualityNotice.State state,

            @Schema(description = "Another administrator decides each at /approvals/{id}")
            List<String> approvals) {}

    public record QualityNoticeClosingRequest(
            @Schema(description = "1 to 300 characters") String words) {}

    public record CustomerWarningRequest(
            @Schema(description = "What the customers read, 1 to 1,000 characters")
            String words) {}

    public record ComplaintAssignmentRequest(
            @Schema(description = "Who complained, in up to 200 characters")
            Optional<String> customer,

            @Schema(description = "The sign-in name or account id of an administrator or user of the brand")
            Optional<String> owner,

            @Schema(description = "The others who work on it, in up to 500 characters")
            Optional<String> team,

            @Schema(description = "Like 2027-01-31") Optional<String> due) {}

    public record NoticeFileRequest(
            String sha256,
            @Schema(description = "What people see") String name,

            @Schema(description = "True lets each supplier that has a claim read it")
            Optional<Boolean> forSuppliers) {}

    public record NoticeGoodsRequest(
            @Schema(description = "As for a new notice, or the `of` of a lot inside")
            String of) {}

    public record LotInsideNotice(
            @Schema(description = "Names the whole lot") String of,
            String number,
            String part,
            String supplier,

            @Schema(description = "How many of its parts are in the notice's goods")
            int items) {}

    public record ClosedQualityNotice(QualityNotice.State state, List<String> made) {}

    @Inject
    private QualityNoticeService qualityNoticeService;

    @Inject
    private QualityNoticeViewService qualityNoticeViewService;

    @Inject
    private QualityNoticeHandlingService qualityNoticeHandlingService;

    @Inject
    private ManufacturerWarningService manufacturerWarningService;

    @Inject
    private ComplaintService complaintService;

    @Inject
    private QualityNoticeWideningService qualityNoticeWideningService;

    @Inject
    private EightDReportService eightDReportService;

    @Inject
    private OrganisationFeaturesInUseQueries organisationFeaturesInUseQueries;

    @GET
    @Allowed({Role.SUPPLIER, Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "listQualityNotices", summary = "List quality notices, newest first")
    @APIResponseSchema(value = QualityNoticeSummary[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        return slice.list(QualityNoticeViewService.ROWS_MAX, qualityNoticeViewService::all, QualityNoticeSummary::of);
    }

    @POST
    @Operation(operationId = "giveQualityNotice", summary = "Give notice of faulty goods")
    @APIResponseSchema(value = GivenQualityNotice.class, responseCode = "201")
    public Response give(QualityNoticeRequest request) {
        return switch (qualityNoticeService.give(request.of(), request.fault())) {
            case QualityNoticeService.Given given ->
                Response.created(URI.create("/api/v1/quality-notices/" + given.id()))
                        .entity(new GivenQualityNotice(given.id(), given.items()))
                        .build();
            case QualityNoticeService.NotGiven not
            when not.code().equals("quality.unknown") -> throw RequestValidation.notFound();
            case QualityNoticeService.NotGiven not ->
                RestResponses.refused(
                        "NOT_GIVEN",
                        "No notice was given",
                        List.of(RestResponses.Fault.of("of", not.code(), not.argument())));
        };
    }

    @GET
    @Path("{id}")
    @Allowed({Role.SUPPLIER, Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "getQualityNotice", summary = "Get a quality notice with its steps")
    public QualityNoticeDetails one(@PathParam("id") String id) {
        QualityNoticeViewService.View view = qualityNoticeViewService.find(id).orElseThrow(RequestValidation::notFound);
        return QualityNoticeDetails.of(
                view,
                view.notice().state() == QualityNotice.State.GIVEN
                        ? Optional.empty()
                        : Optional.of(WhereUsedTotals.of(qualityNoticeViewService.reach(view))),
                complaintService.read(id));
    }

    @POST
    @Path("{id}/assignment")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    @Operation(
            operationId = "assignQualityNotice",
            summary = "Set the customer, owner and due date of a notice",
            description = "A field that is left out stays as it is, and an empty one is cleared.")
    public ComplaintDetails assign(@PathParam("id") String id, ComplaintAssignmentRequest request) {
        ComplaintAssignment stored = complaint(id).assignment();
        done(complaintService.assign(
                id,
                request.customer().orElse(stored.customer()),
                request.owner().orElse(stored.ownerId()),
                request.team().orElse(stored.team()),
                request.due().map(QualityNoticesResource::day).orElse(stored.due())));
        return ComplaintDetails.of(complaint(id));
    }

    private static Optional<LocalDate> day(String text) {
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(LocalDate.parse(text));
        } catch (DateTimeParseException unreadable) {
            throw RequestValidation.wrongForm("due", "a day like 2027-01-31");
        }
    }

    @POST
    @Path("{id}/measures")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    @Operation(
            operationId = "describeNoticeMeasures",
            summary = "Set containment, cause and action of a notice",
            description = "A field that is left out stays as it is, and an empty one is cleared.")
    public ComplaintDetails describe(@PathParam("id") String id, CorrectiveMeasureFields request) {
        done(complaintService.describe(id, request.over(complaint(id).measures())));
        return ComplaintDetails.of(complaint(id));
    }

    @POST
    @Path("{id}/files")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    @Operation(
            operationId = "attachNoticeFile",
            summary = "Attach a file to a notice",
            description = "Upload it to /partfiles first. A notice has up to 30.")
    public ComplaintDetails attach(@PathParam("id") String id, NoticeFileRequest request) {
        done(complaintService.attach(
                id,
                new QualityNoticeFile.Upload(request.sha256(), request.name()),
                request.forSuppliers().orElse(false)));
        return ComplaintDetails.of(complaint(id));
    }

    @DELETE
    @Path("{id}/files/{sha256}")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    @Operation(operationId = "detachNoticeFile", summary = "Remove a file from a notice")
    @APIResponse(responseCode = "204", description = "Removed")
    @APIResponse(responseCode = "422", ref = "Refused")
    public void detach(@PathParam("id") String id, @PathParam("sha256") String hash) {
        done(complaintService.detach(id, hash));
    }

    @GET
    @Path("{id}/lots")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "listLotsInsideNotice", summary = "List the suppliers' lots inside a notice's goods")
    public List<LotInsideNotice> lots(@PathParam("id") String id) {
        complaint(id);
        return qualityNoticeWideningService.listLotsInside(id).stream()
                .map(lot -> new LotInsideNotice(
                        lot.reference(),
                        lot.number(),
                        lot.part(),
                        lot.supplier(),
                        lot.items().count()))
                .toList();
    }

    @POST
    @Path("{id}/goods")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    @Operation(
            operationId = "addNoticeGoods",
            summary = "Add goods to an own notice",
            description = "If the notice holds its goods, it holds these too.")
    public QualityNoticeHolds add(@PathParam("id") String id, NoticeGoodsRequest request) {
        QualityNoticeHandlingService.Done done = done(qualityNoticeWideningService.add(id, request.of()));
        return new QualityNoticeHolds(done.state(), done.made());
    }

    @GET
    @Path("{id}/report")
    @Produces({"application/pdf", "application/json"})
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "downloadEightDReport", summary = "Download a notice as an 8D report")
    @APIResponse(responseCode = "200", description = "The report", content = @Content(mediaType = "application/pdf"))
    public Response report(
            @PathParam("id") String id,
            @BeanParam ResponseLanguage language,
            @QueryParam("customers")
                    @Parameter(
                            description =
                                    "true names all customers and orders, not only those of the one that complained")
                    @Nullable
                    String customers) {
        EightDReportService.Options options = new EightDReportService.Options(
                language.chosen(), organisationFeaturesInUseQueries.profile().zone(), "true".equals(customers));
        return eightDReportService
                .print(id, options)
                .map(pdf -> FileDownloads.of("8d-" + id + ".pdf", "application/pdf", pdf))
                .orElseThrow(RequestValidation::notFound);
    }

    private Complaint complaint(String id) {
        return complaintService.read(id).orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Path("{id}/holds")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    @Operation(operationId = "holdNoticeGoods", summary = "Hold the goods of a quality notice")
    public QualityNoticeHolds hold(@PathParam("id") String id) {
        QualityNoticeHandlingService.Done done = done(qualityNoticeHandlingService.hold(id));
        return new QualityNoticeHolds(done.state(), done.made());
    }

    @POST
    @Path("{id}/recalls")
    @Allowed(Role.BRAND_ADMIN)
    @Operation(operationId = "requestNoticeRecall", summary = "Ask to recall what contains a notice's goods")
    public QualityNoticeRecalls recall(@PathParam("id") String id, QualityNoticeRecallRequest request) {
        QualityNoticeHandlingService.Done done =
                done(qualityNoticeHandlingService.askRecall(id, request.notice(List.of())));
        return new QualityNoticeRecalls(done.state(), done.made());
    }

    @POST
    @Path("{id}/closings")
    @Allowed(Role.BRAND_ADMIN)
    @Operation(operationId = "closeQualityNotice", summary = "Close a quality notice")
    public ClosedQualityNotice close(@PathParam("id") String id, QualityNoticeClosingRequest request) {
        QualityNoticeHandlingService.Done done = done(qualityNoticeHandlingService.close(id, request.words()));
        return new ClosedQualityNotice(done.state(), done.made());
    }

    @POST
    @Path("{id}/warnings")
    @Allowed(Role.BRAND_ADMIN)
    @Operation(operationId = "warnCustomers", summary = "Warn the manufacturers that have a notice's goods")
    @APIResponse(responseCode = "204", description = "They are being warned")
    public void warn(@PathParam("id") String id, CustomerWarningRequest request) {
        done(manufacturerWarningService.warn(id, request.words()));
    }

    @POST
    @Path("{id}/all-clears")
    @Allowed(Role.BRAND_ADMIN)
    @Operation(operationId = "giveAllClear", summary = "Take a warning to manufacturers back")
    @APIResponse(responseCode = "204", description = "Their warnings are being ended")
    public void clear(@PathParam("id") String id) {
        done(manufacturerWarningService.clear(id));
    }

    private static QualityNoticeHandlingService.Done done(QualityNoticeHandlingService.Outcome outcome) {
        return switch (outcome) {
            case QualityNoticeHandlingService.Done done -> done;
            case QualityNoticeHandlingService.NotDone not ->
                throw new WebApplicationException(RestResponses.refused(
                        "NOT_DONE", "Nothing was done", List.of(RestResponses.Fault.of("", not.code()))));
            case QualityNoticeHandlingService.Unknown unknown -> throw RequestValidation.notFound();
        };
    }
}
