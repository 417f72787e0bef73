package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ReportKind;
import com.jitrace.app.consumer.report.ReportWords;
import com.jitrace.app.consumer.report.Reporting;
import com.jitrace.app.consumer.reportpdf.CapturingVerdicts;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestProblems;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;

/** A consumer's report through an API client, without sign-in and without photos. */
@Path("items/{gtin}/{serial}/reports")
@Produces("application/json")
@RequestScoped
public class ReportingResource {
    private static final int CREATED = 201;
    private static final int TOO_MANY = 429;

    @Inject
    private Reporting reporting;

    @Inject
    private CapturingVerdicts fixing;

    @Inject
    private AnonymousRateLimits strangers;

    @Inject
    private HttpServletRequest http;

    /**
     * {@code {"kind","details","shop","region","city","language"}}; the answer has the reference and the addresses of the status page and the report
     * PDF.
     */
    @POST
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public Response report(@PathParam("gtin") String gtin, @PathParam("serial") String serial, JsonObject request) {
        if (!gtin.matches("[0-9]{14}")) {
            throw Requests.refuse("GTIN", "A GTIN in this address has 14 digits.");
        }
        ReportKind kind = ReportKind.named(Requests.text(request, "kind"))
                .orElseThrow(() -> Requests.refuse("KIND", "The kind is one of " + List.of(ReportKind.values()) + "."));
        String region = Requests.optionalText(request, "region").orElse("");
        if (!region.isBlank() && Regions.read(region).isEmpty()) {
            throw Requests.refuse(
                    "REGION", "The region must be an ISO 3166-2 code like DE-HH, or the name of one region.");
        }
        long wait = strangers.report(ClientAddress.of(http));
        if (wait > 0) {
            throw new WebApplicationException(RestProblems.response(new Problem(
                    TOO_MANY, "TOO_MANY", "Too many reports", "Wait " + wait + " seconds, then try again.")));
        }
        CapturingVerdicts.Fixed fixed = fixing.fix(Optional.of(gtin), serial, Regions.read(region), language(request));
        Reporting.Outcome outcome = reporting.report(
                new ProblemReport.Subject(gtin, serial, fixed.seen()),
                new ReportWords(
                        kind,
                        Requests.optionalText(request, "details").orElse(""),
                        Requests.optionalText(request, "shop").orElse(""),
                        Regions.read(region).orElse(""),
                        Requests.optionalText(request, "city").orElse("")),
                List.of(),
                fixed.answered());
        if (outcome instanceof Reporting.NotReported not) {
            return Answers.refused(
                    "NOT_REPORTED",
                    "Nothing was kept",
                    not.codes().stream()
                            .map(code -> Answers.Fault.of("report", code))
                            .toList());
        }
        Reporting.Reported kept = (Reporting.Reported) outcome;
        String status = "/report/01/" + gtin + "/21/" + serial + "/" + kept.token();
        return Response.status(CREATED)
                .entity(JsonFactory.object()
                        .add("reference", kept.reference())
                        .add("status", status)
                        .add("evidence", status + "/evidence.pdf")
                        .build())
                .build();
    }

    /** The consumer's language. */
    private static Language language(JsonObject request) {
        return Requests.optionalText(request, "language")
                .flatMap(Language::named)
                .orElse(Language.ENGLISH);
    }
}
