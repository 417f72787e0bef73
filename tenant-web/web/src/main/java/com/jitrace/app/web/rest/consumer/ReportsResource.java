package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.consumer.report.HandlingReports;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ReportStatus;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.Arrays;

/** Consumers' reports to the signed-in organisation. */
@Path("reports")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR, Role.AUDITOR})
public class ReportsResource {
    @Inject
    private HandlingReports handling;

    @GET
    public JsonArray all() {
        JsonArrayBuilder rows = JsonFactory.array();
        handling.all().forEach(report -> rows.add(json(report)));
        return rows.build();
    }

    @GET
    @Path("{id}")
    public JsonObject one(@PathParam("id") String id) {
        return json(handling.find(id).orElseThrow(Requests::notFound))
                .add("photos", JsonFactory.array(handling.list(id)))
                .build();
    }

    /** {@code {"status":"OPEN"|"CLOSED","answer":"…"}}; closing a report deletes the consumer's contact data. */
    @POST
    @Path("{id}/answers")
    @Consumes("application/json")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.OPERATOR})
    public Response answer(@PathParam("id") String id, JsonObject request) {
        String wanted = Requests.text(request, "status");
        ReportStatus status = Arrays.stream(ReportStatus.values())
                .filter(one -> one.name().equals(wanted))
                .findFirst()
                .orElseThrow(() -> Requests.refuse("STATUS", "The status is NEW, OPEN or CLOSED."));
        String answer = Requests.optionalText(request, "answer").orElse("");
        if (answer.length() > HandlingReports.ANSWER_CHARACTERS_MAX) {
            throw Requests.refuse(
                    "ANSWER", "An answer has at most " + HandlingReports.ANSWER_CHARACTERS_MAX + " characters.");
        }
        if (!handling.answer(id, status, answer)) {
            throw Requests.notFound();
        }
        return Response.noContent().build();
    }

    private static JsonObjectBuilder json(ProblemReport report) {
        return JsonFactory.object()
                .add("id", report.id())
                .add("reference", report.reference())
                .add("gtin", report.subject().gtin())
                .add("serial", report.subject().serial())
                .add("seen", report.subject().seen())
                .add("kind", report.words().kind().name())
                .add("details", report.words().details())
                .add("shop", report.words().shop())
                .add("region", report.words().region())
                .add("city", report.words().city())
                .add("contact", report.contact())
                .add("status", report.status().name())
                .add("answer", report.answer())
                .add("time", report.reportedAt());
    }
}
