package com.jitrace.app.web.rest.movement;

import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.goods.delivery.DeliveryDecision;
import com.jitrace.app.goods.delivery.ReportedPieces;
import com.jitrace.app.goods.delivery.SettlingDeliveries;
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
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Reports of damaged and missing pieces for both sides of a delivery, and decisions about them. */
@Path("receipts/reports")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class DeliveryReportsResource {
    @Inject
    private SettlingDeliveries settling;

    /** The open reports first. Items are counted from 0. */
    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
    public JsonArray all() {
        JsonArrayBuilder all = JsonFactory.array();
        settling.all().forEach(line -> all.add(json(line)));
        return all.build();
    }

    private static JsonObjectBuilder json(ReportedPieces line) {
        JsonArrayBuilder decisions = JsonFactory.array();
        line.decisions().forEach(decision -> decisions.add(decision.name()));
        return JsonFactory.object()
                .add("report", line.report())
                .add("kind", line.kind())
                .add("sentByUs", line.byUs())
                .add("partner", line.partner())
                .add("batch", line.ref())
                .add("first", line.first())
                .add("last", line.last())
                .add("count", line.count())
                .add("unit", line.unit())
                .add("state", line.state().name())
                .add("open", line.state().isOpen())
                .add("askedBack", line.askedBack())
                .add("recording", line.recording())
                .add("decisions", decisions)
                .add("time", line.reportedAt());
    }

    /** {@code {"report":"…","decision":"TAKE_BACK"}}; the list tells which decisions are possible. */
    @POST
    @Path("decisions")
    @Consumes("application/json")
    @NeedsScope(Scope.CAPTURE)
    public Response decide(JsonObject request) {
        String named = Requests.text(request, "decision").toUpperCase(Locale.ROOT);
        DeliveryDecision decision = Arrays.stream(DeliveryDecision.values())
                .filter(one -> one.name().equals(named))
                .findFirst()
                .orElseThrow(() -> Requests.refuse(
                        "FIELD_FORM",
                        "The field \"decision\" must be one of " + Arrays.toString(DeliveryDecision.values()) + "."));
        SettlingDeliveries.Settlement outcome =
                settling.settle(Requests.text(request, "report"), decision, Requests.where(request));
        if (outcome instanceof SettlingDeliveries.Settled settled) {
            JsonArrayBuilder submissions = JsonFactory.array();
            settled.outboxIds().forEach(submissions::add);
            return Response.ok(JsonFactory.object()
                            .add("done", settled.done().name())
                            .add("items", settled.items())
                            .add("submissions", submissions)
                            .build())
                    .build();
        }
        String code = ((SettlingDeliveries.NotSettled) outcome).code();
        if (code.equals(SettlingDeliveries.UNKNOWN)) {
            throw Requests.notFound();
        }
        return Answers.refused("NOT_DECIDED", "Nothing was decided", List.of(Answers.Fault.of("", code)));
    }
}
