package com.jitrace.app.web.rest.quality;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.web.rest.assembly.ReachJson;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.quality.FaultDescription;
import com.jitrace.app.supply.quality.GivingNotices;
import com.jitrace.app.supply.quality.HandlingNotices;
import com.jitrace.app.supply.quality.QualityNotice;
import com.jitrace.app.supply.quality.ReadingNotices;
import com.jitrace.app.supply.quality.Severity;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.supply.trace.Origin;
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
import java.net.URI;
import java.util.List;

/** Quality notices about faulty goods: suppliers write them; manufacturers receive them, hold the goods back, request recalls and close them. */
@Path("quality-notices")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.SUPPLIER, Role.BRAND_ADMIN, Role.BRAND_USER})
public class QualityNoticesResource {
    @Inject
    private GivingNotices giving;

    @Inject
    private ReadingNotices reading;

    @Inject
    private HandlingNotices handling;

    /** Newest first. */
    @GET
    @Allowed({Role.SUPPLIER, Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public JsonArray all() {
        JsonArrayBuilder all = JsonFactory.array();
        reading.all().forEach(notice -> all.add(json(notice)));
        return all.build();
    }

    /**
     * {@code {"of":"7F3KQ/0-99","words":"…","remedy":"…","severity":"CRITICAL|MAJOR|MINOR"}}: {@code of} is an item (code, link or name), items, a
     * batch of codes, or a lot by its label or by the number in its records.
     */
    @POST
    public Response give(JsonObject request) {
        GivingNotices.Outcome outcome = giving.give(Requests.text(request, "of"), finding(request));
        if (outcome instanceof GivingNotices.Given given) {
            return Response.created(URI.create("/api/v1/quality-notices/" + given.id()))
                    .entity(JsonFactory.object()
                            .add("id", given.id())
                            .add("items", given.items())
                            .build())
                    .build();
        }
        GivingNotices.NotGiven not = (GivingNotices.NotGiven) outcome;
        if (not.code().equals("quality.unknown")) {
            throw Requests.notFound();
        }
        return Answers.refused(
                "NOT_GIVEN", "No notice was given", List.of(Answers.Fault.of("of", not.code(), not.argument())));
    }

    /** One notice with its items and steps; for a supplier also the manufacturers, with the time of delivery ({@code "at":0} = not yet). */
    @GET
    @Path("{id}")
    @Allowed({Role.SUPPLIER, Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public JsonObject one(@PathParam("id") String id) {
        ReadingNotices.View view = reading.find(id).orElseThrow(Requests::notFound);
        JsonArrayBuilder items = JsonFactory.array(
                view.goods().items().stream().map(Origin.Stretch::name).toList());
        JsonArrayBuilder steps = JsonFactory.array();
        view.steps()
                .forEach(step -> steps.add(JsonFactory.object()
                        .add("state", step.state().name())
                        .add("by", step.byName())
                        .add("at", step.doneAt())
                        .add("words", step.words())
                        .add("made", JsonFactory.array(step.outcome()))));
        JsonArrayBuilder told = JsonFactory.array();
        view.told()
                .forEach(one -> told.add(JsonFactory.object()
                        .add("manufacturer", one.manufacturer())
                        .add("at", one.toldAt())));
        JsonObjectBuilder json = json(view.notice())
                .add("lot", view.goods().lot())
                .add("items", items)
                .add("steps", steps)
                .add("told", told);
        if (view.notice().state() != QualityNotice.State.GIVEN) {
            json.add("reach", ReachJson.json(reading.reach(view)));
        }
        return json.build();
    }

    /** Holds the goods back. */
    @POST
    @Path("{id}/holds")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Response hold(@PathParam("id") String id) {
        return answer(handling.hold(id), "holds");
    }

    /** Requests the recall of everything that contains the goods: {@code {"reason":"…","remedy":"…"}}, in words for consumers. */
    @POST
    @Path("{id}/recalls")
    @Allowed(Role.BRAND_ADMIN)
    public Response recall(@PathParam("id") String id, JsonObject request) {
        RecallNotice words;
        try {
            words = new RecallNotice(Requests.text(request, "reason"), Requests.text(request, "remedy"));
        } catch (IllegalArgumentException e) {
            throw Requests.refuse("NOTICE", "Reason and remedy have 1 to 300 characters each.");
        }
        return answer(handling.askRecall(id, words), "approvals");
    }

    /** Closes the notice: {@code {"words":"…"}}. */
    @POST
    @Path("{id}/closings")
    @Allowed(Role.BRAND_ADMIN)
    public Response close(@PathParam("id") String id, JsonObject request) {
        return answer(handling.close(id, Requests.text(request, "words")), "made");
    }

    private static Response answer(HandlingNotices.Outcome outcome, String made) {
        if (outcome instanceof HandlingNotices.Done done) {
            return Response.ok(JsonFactory.object()
                            .add("state", done.state().name())
                            .add(made, JsonFactory.array(done.made()))
                            .build())
                    .build();
        }
        if (outcome instanceof HandlingNotices.NotDone not) {
            return Answers.refused("NOT_DONE", "Nothing was done", List.of(Answers.Fault.of("", not.code())));
        }
        throw Requests.notFound();
    }

    private static JsonObjectBuilder json(QualityNotice notice) {
        return JsonFactory.object()
                .add("id", notice.id())
                .add("state", notice.state().name())
                .add("held", notice.isHeld())
                .add("of", notice.about())
                .add("from", notice.fromParty())
                .add("words", notice.finding().words())
                .add("remedy", notice.finding().remedy())
                .add("severity", notice.finding().severity().name())
                .add("by", notice.writtenByName())
                .add("writtenAt", notice.writtenAt())
                .add("enteredAt", notice.enteredAt());
    }

    private static FaultDescription finding(JsonObject request) {
        String severity = Requests.text(request, "severity");
        try {
            return new FaultDescription(
                    Requests.text(request, "words"), Requests.text(request, "remedy"), Severity.valueOf(severity));
        } catch (IllegalArgumentException e) {
            throw Requests.refuse(
                    "FINDING",
                    "A notice has words of 1 to " + FaultDescription.WORDS_CHARACTERS_MAX
                            + " characters, a remedy of 1 to " + FaultDescription.REMEDY_CHARACTERS_MAX
                            + ", and the severity CRITICAL, MAJOR or MINOR.");
        }
    }
}
