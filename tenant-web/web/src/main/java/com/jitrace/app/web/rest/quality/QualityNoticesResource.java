package com.jitrace.app.web.rest.quality;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.quality.DefectAndRemedyText;
import com.jitrace.app.supply.quality.FaultSeverity;
import com.jitrace.app.supply.quality.ManufacturerWarningService;
import com.jitrace.app.supply.quality.QualityNotice;
import com.jitrace.app.supply.quality.QualityNoticeHandlingService;
import com.jitrace.app.supply.quality.QualityNoticeService;
import com.jitrace.app.supply.quality.QualityNoticeViewService;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.assembly.WhereUsedTotals;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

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

    public record ClosedQualityNotice(QualityNotice.State state, List<String> made) {}

    @Inject
    private QualityNoticeService qualityNoticeService;

    @Inject
    private QualityNoticeViewService qualityNoticeViewService;

    @Inject
    private QualityNoticeHandlingService qualityNoticeHandlingService;

    @Inject
    private ManufacturerWarningService manufacturerWarningService;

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
                        : Optional.of(WhereUsedTotals.of(qualityNoticeViewService.reach(view))));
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
